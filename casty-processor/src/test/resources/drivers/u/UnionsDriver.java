package u;

import static dev.casty.processor.driver.FakeRuntime.call;
import static dev.casty.processor.driver.Wire.copy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.processor.driver.FakeRuntime;
import org.junit.jupiter.api.Test;

class UnionsDriver {
    @Test
    void aNestedUnionRoutesEachMessageToItsMember(ActorSystem system) {
        var logger = new FakeRuntime();
        var observer = Observers_ObserverRef.of(
                logger.ref(Observers_LoggerDispatch.TYPE), system.actor(Observers_MetricsRef.spec()));
        var everything = Observers_EverythingRef.of(observer, system.actor(v.Counter.spec()));

        everything.send((Observers.Event) new Observers.Event.Begun());

        assertThat(logger.calls()).containsExactly(call("tell", new Observers.Event.Begun()));
        assertThat(everything.ask(new Observers.Metrics.Sum<>("a"))).isZero();
        assertThat(everything.ask(new v.Counter.Count())).isEqualTo(3);
    }

    @Test
    void aNestedUnionIsFlattenedAndRoundTrips(ActorSystem system) {
        var logger = system.actor(Observers_LoggerRef.spec());
        var metrics = system.actor(Observers_MetricsRef.spec());
        var counter = system.actor(v.Counter.spec());
        var everything = Observers_EverythingRef.of(Observers_ObserverRef.of(logger, metrics), counter);

        assertThat(copy(Observers_EverythingRef.codec(), everything).members())
                .containsExactly(logger, metrics, counter);
    }

    @Test
    void aUnionRefIsPublicOnlyIfItsDeclarationIs() {
        assertThat(Observers_OpenRef.class).isPublic();
        assertThat(Observers_EverythingRef.class).isPackagePrivate();
    }
}
