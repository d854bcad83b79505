package dev.casty.spring.web;

import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.AskInterruptedException;
import dev.casty.AskTimeoutException;
import dev.casty.InvalidKeyException;
import dev.casty.MailboxFullException;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.UnhandledMessageException;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.query.InvalidQueryException;
import dev.casty.query.ViewNotReadyException;
import dev.casty.saga.SagaFailedException;
import dev.casty.transaction.TransactionAbortedException;
import dev.casty.transaction.TransactionInDoubtException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Turns a failed ask into a problem details response that tells the client whether a retry is safe. Actor names and
 * exception messages are only logged, because they may contain private data. An exception that declares its own status
 * keeps it. The application's {@code @ExceptionHandler} methods and Spring Security take precedence.
 */
@RestControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
public final class AskProblems {
    private static final Logger LOG = LoggerFactory.getLogger(AskProblems.class);

    /** Spring calls this if any exception in the chain of causes has one of these classes. */
    @ExceptionHandler({
        AskException.class,
        InvalidKeyException.class,
        InvalidQueryException.class,
        ViewNotReadyException.class,
        JournalUnavailableException.class
    })
    ResponseEntity<ProblemDetail> handle(Exception thrown) throws Exception {
        if (SecurityFailure.decides(thrown)) {
            throw thrown;
        }
        for (var each : DeclaredStatus.chain(thrown).toList()) {
            if (each instanceof AskException failure) {
                return DeclaredStatus.inChainOf(failure)
                        .map(DeclaredStatus::toResponse)
                        .orElseGet(() -> answer(failure));
            }
            if (each instanceof InvalidKeyException) {
                LOG.debug("A request had an invalid key", each);
                return problem(HttpStatus.BAD_REQUEST, "A key or id is empty, too long or not valid Unicode.");
            }
            if (each instanceof InvalidQueryException) {
                LOG.debug("A request had an invalid query", each);
                return problem(HttpStatus.BAD_REQUEST, "A page token, page size or filter value is invalid.");
            }
            if (each instanceof ViewNotReadyException) {
                LOG.warn("A request failed because {}", each.getMessage());
                return problem(HttpStatus.SERVICE_UNAVAILABLE, "This list is being prepared.");
            }
            if (each instanceof JournalUnavailableException) {
                LOG.warn(
                        "A request failed because the journal is unavailable: {}. Check the database or the disk",
                        each.toString());
                return problem(HttpStatus.SERVICE_UNAVAILABLE, "The storage is temporarily unavailable.");
            }
            if (DeclaredStatus.of(each).isPresent()) {
                break;
            }
        }
        // The application has chosen a status for the failed ask. Rethrowing passes it on to Spring's own handlers.
        throw thrown;
    }

    private static ResponseEntity<ProblemDetail> problem(HttpStatus status, String detail) {
        return ResponseEntity.status(status).body(ProblemDetail.forStatusAndDetail(status, detail));
    }

    private static ResponseEntity<ProblemDetail> answer(AskException failure) {
        if (failure.getCause() instanceof SagaFailedException) {
            LOG.debug("A request waited for a saga that was undone", failure);
            return problem(HttpStatus.CONFLICT, "This could not be completed, and has been undone.");
        }
        if (failure.getCause() instanceof IllegalStateException refusal
                && refusal.getCause() instanceof RequestConflictException) {
            LOG.debug("A request tried to start a saga with a second message", failure);
            return problem(HttpStatus.CONFLICT, "This id was already used for a different request.");
        }
        if (failure instanceof NoReplyException noReply && noReply.isErased()) {
            LOG.debug("A request was repeated after its reply had been erased", failure);
            return problem(HttpStatus.GONE, "This was already handled, and its result has been erased.");
        }
        var status = statusOf(failure);
        if (status == HttpStatus.INTERNAL_SERVER_ERROR) {
            LOG.error("A request failed because an ask failed. Fix the cause if this repeats", failure);
        } else {
            LOG.warn("A request failed because an ask failed: {}. Fix the cause if this repeats", failure.toString());
        }
        var problem = ProblemDetail.forStatusAndDetail(status, detailOf(failure, status));
        var answer = ResponseEntity.status(status);
        // Only a temporary failure invites a retry.
        if (status == HttpStatus.SERVICE_UNAVAILABLE || status == HttpStatus.GATEWAY_TIMEOUT) {
            problem.setProperty("outcome", failure.mayHaveBeenProcessed() ? "unknown" : "not done");
            if (!failure.mayHaveBeenProcessed()) {
                answer.header("Retry-After", "1");
            }
        }
        return answer.body(problem);
    }

    private static HttpStatus statusOf(AskException failure) {
        return switch (failure) {
            case UnhandledMessageException _ -> HttpStatus.CONFLICT;
            case RequestConflictException _ -> HttpStatus.CONFLICT;
            case MailboxFullException _ -> HttpStatus.SERVICE_UNAVAILABLE;
            case OwnerUnavailableException _ -> HttpStatus.SERVICE_UNAVAILABLE;
            case NodeUnreachableException _ -> HttpStatus.SERVICE_UNAVAILABLE;
            case QuorumUnavailableException _ -> HttpStatus.SERVICE_UNAVAILABLE;
            case ActorStoppedException _ -> HttpStatus.SERVICE_UNAVAILABLE;
            case AskInterruptedException _ -> HttpStatus.SERVICE_UNAVAILABLE;
            case AskTimeoutException _ -> HttpStatus.GATEWAY_TIMEOUT;
            case TransactionInDoubtException _ -> HttpStatus.SERVICE_UNAVAILABLE;
            case TransactionAbortedException aborted when aborted.isTemporary() -> HttpStatus.SERVICE_UNAVAILABLE;
            case TransactionAbortedException aborted
            when aborted.getCause() instanceof UnhandledMessageException -> HttpStatus.CONFLICT;
            default -> HttpStatus.INTERNAL_SERVER_ERROR;
        };
    }

    private static String detailOf(AskException failure, HttpStatus status) {
        return switch (status) {
            case CONFLICT ->
                failure instanceof RequestConflictException
                        ? "This idempotency key was already used for a different request."
                        : "This can't be done in the present state.";
            case GATEWAY_TIMEOUT -> "There was no answer in time. This may have been done or not.";
            case SERVICE_UNAVAILABLE -> {
                if (failure.mayHaveBeenProcessed()) {
                    yield "This may have been done or not.";
                }
                yield failure instanceof MailboxFullException
                        ? "There is too much to do."
                        : "This is not available at the moment.";
            }
            default -> "This has failed.";
        };
    }
}
