package hk;

import static dev.casty.processor.driver.FakeRuntime.call;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Directive;
import dev.casty.processor.driver.FakeRuntime;
import org.junit.jupiter.api.Test;

class HooksDriver {
    @Test
    void hooksTakeTheirParametersInAnyOrder() throws Throwable {
        var type = HookedDispatch.TYPE;
        var actor = new Hooked();
        var context = type.context(new FakeRuntime().cell());
        var child = new FakeRuntime().ref(type);
        var cause = new IllegalStateException();

        type.start(actor, context);
        type.preRestart(actor, cause, "message", context);
        type.postRestart(actor, cause, context);
        var directive = type.childFailed(actor, child, cause, context);
        type.stop(actor, context);

        assertThat(actor.calls)
                .containsExactly(
                        call("start", context),
                        call("preRestart", context, "message", cause),
                        call("postRestart", cause),
                        call("decide", cause, context, child),
                        "stop");
        assertThat(directive).isEqualTo(Directive.RESTART);
        assertThat(type.decidesChildFailures()).isTrue();
    }
}
