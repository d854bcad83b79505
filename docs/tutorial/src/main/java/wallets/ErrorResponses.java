package wallets;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps the service's own exceptions to responses. Casty's starter maps timeouts and other failed asks. */
@RestControllerAdvice
class ErrorResponses {
    // region refused
    @ExceptionHandler
    ProblemDetail refused(RefusedException refusal) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, refusal.getMessage());
    }
    // endregion refused

    @ExceptionHandler
    ProblemDetail invalid(InvalidAmountException invalid) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, invalid.getMessage());
    }
}
