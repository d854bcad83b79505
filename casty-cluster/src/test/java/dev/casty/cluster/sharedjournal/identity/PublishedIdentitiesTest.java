package dev.casty.cluster.sharedjournal.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PublishedIdentitiesTest {
    private static final X509Certificate ADA = NodeIdentity.generate().certificate();
    private static final X509Certificate BOB = NodeIdentity.generate().certificate();
    private static final X509Certificate EVE = NodeIdentity.generate().certificate();

    private final OneRegister register = new OneRegister();
    private final PublishedIdentities ada = process(ADA);
    private final PublishedIdentities bob = process(BOB);
    private long nanos;

    private static final class OneRegister implements Authority {
        Register content = Register.EMPTY;
        Runnable beforeNextChange = () -> {};
        boolean isDown;
        int reads;

        @Override
        public CompletableFuture<Register> read(String name) {
            reads++;
            return isDown
                    ? CompletableFuture.failedFuture(new IllegalStateException("down"))
                    : CompletableFuture.completedFuture(content);
        }

        @Override
        public CompletableFuture<Register> change(String name, long version, byte[] value) {
            var interference = beforeNextChange;
            beforeNextChange = () -> {};
            interference.run();
            content = version == content.version() ? new Register(version + 1, value) : content;
            return CompletableFuture.completedFuture(content);
        }
    }

    private PublishedIdentities process(X509Certificate own) {
        return new PublishedIdentities(register, own, "10.0.0.5:7100", () -> nanos);
    }

    private static void refresh(PublishedIdentities... processes) {
        for (var each : processes) {
            each.refresh().join();
        }
    }

    private void passMinutes(int minutes, PublishedIdentities... running) {
        for (int minute = 0; minute < minutes; minute++) {
            nanos += Duration.ofMinutes(1).toNanos();
            refresh(running);
        }
    }

    private PeerVerifier verifierOfAda() {
        var verifier = new PeerVerifier(ADA);
        refresh(ada);
        verifier.use(ada);
        return verifier;
    }

    @Test
    void processesThatPublishAtTheSameTimeKeepEachOthersEntries() {
        register.beforeNextChange = () -> refresh(bob);

        refresh(ada, bob);

        assertThat(ada.contains(BOB)).isTrue();
        assertThat(bob.contains(ADA)).isTrue();
        assertThat(ada.contains(EVE)).isFalse();
    }

    @Test
    void anIdentityExpiresOnlyIfItsProcessHasEnded() {
        refresh(process(EVE), ada, bob);

        passMinutes(55, ada, bob);
        assertThat(ada.contains(EVE)).isTrue();
        passMinutes(20, ada, bob);

        assertThat(ada.contains(EVE)).isFalse();
        assertThat(ada.contains(BOB)).isTrue();
        assertThat(register.content.version()).as("writes").isLessThan(20);
    }

    @Test
    void identitiesReturnAfterTheRegisterIsRestoredOrDamaged() {
        refresh(ada, bob);
        register.content = new Register(1, new byte[] {0, -1, '\n', 'x'});

        refresh(ada, bob, ada);

        assertThat(ada.contains(BOB)).isTrue();
        assertThat(bob.contains(ADA)).isTrue();
    }

    @Test
    void aFullRegisterDropsTheLeastRecentlyRenewedEntries() {
        var crashed = IntStream.range(0, 800)
                .mapToObj(each -> "%064x 10.0.0.9:7100 %d\n".formatted(each, each))
                .collect(Collectors.joining());
        register.content = new Register(800, crashed.getBytes(StandardCharsets.US_ASCII));

        refresh(bob, ada);

        assertThat(register.content.value().length).isLessThanOrEqualTo(64 << 10);
        assertThat(ada.contains(BOB)).isTrue();
    }

    @Test
    void aPeerThatHasJustPublishedIsAcceptedWithoutWaitingForARefresh() {
        var verifier = verifierOfAda();
        assertThat(verifier.accepts(BOB, Duration.ZERO)).isFalse();

        refresh(bob);

        assertThat(verifier.accepts(BOB, Duration.ZERO)).isTrue();
    }

    @Test
    void waitingHandshakesOfStrangersShareOneRead() {
        var verifier = verifierOfAda();
        int before = register.reads;

        IntStream.range(0, 100)
                .forEach(_ ->
                        assertThat(verifier.accepts(EVE, Duration.ofHours(1))).isFalse());

        assertThat(register.reads - before).isEqualTo(1);
    }

    @Test
    void duringAnOutageOnlyKnownPeersAreAccepted() {
        refresh(bob);
        var verifier = verifierOfAda();
        refresh(process(EVE));
        register.isDown = true;

        assertThat(verifier.accepts(BOB, Duration.ZERO)).isTrue();
        assertThat(verifier.accepts(EVE, Duration.ZERO)).isFalse();
    }
}
