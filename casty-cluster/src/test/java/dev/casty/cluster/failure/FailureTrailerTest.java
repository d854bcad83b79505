package dev.casty.cluster.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.ClassifiedFailure;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailureTrailerTest {
    private static final AskFailure ANY = () -> new ActorFailedException("any", new IOException());

    private static ByteBuf written(AskException failure) {
        var out = Unpooled.buffer();
        FailureCodec.write(out, failure);
        return out;
    }

    private static AskFailure read(ByteBuf payload) {
        return FailureTrailer.read(payload, FailureCodec::read);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTrailerRecordsWhetherAFailureWasLate(boolean isLate) {
        var payload = written(new ActorFailedException("/till failed to answer Charge: no answer", new IOException()));
        FailureTrailer.write(payload, isLate ? new ClassifiedFailure(ANY, false) : ANY);
        assertThat(read(payload) instanceof ClassifiedFailure known && !known.isPermanent())
                .isEqualTo(isLate);
    }

    @Test
    void aPermanentFailureArrivesAsOne() {
        var payload = written(ANY.toException());
        FailureTrailer.write(payload, new ClassifiedFailure(ANY, true));
        assertThat(read(payload))
                .isInstanceOfSatisfying(
                        ClassifiedFailure.class,
                        each -> assertThat(each.isPermanent()).isTrue());
    }

    @ParameterizedTest
    @CsvSource({
        "/till failed to answer Charge: java.io.IOException, true",
        "/till answered Charge with a failure: java.io.IOException, true",
        "/till failed while handling Charge: it failed to answer me: with a failure, false",
    })
    @Test
    void aFailureWithoutATrailerIsNotLate() {
        var failure = read(written(new MailboxFullException("/till failed to answer Charge")));
        assertThat(failure).isNotInstanceOf(ClassifiedFailure.class);
    }
}
