package open;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class VisibilityDriver {
    @Test
    void aPublicRefIsUsableFromAnotherPackage(ActorSystem system) {
        assertThat(use.User.use(system.actor(GateRef.spec()))).isTrue();
    }

    @Test
    void aMethodThatMentionsAHiddenTypeIsNotPublic() throws Exception {
        assertThat(List.of(
                        GateRef.class.getDeclaredMethod("spec", Gate.Report.class),
                        GateRef.class.getDeclaredMethod("send", Gate.Force.class),
                        GateRef.class.getDeclaredMethod("ask", Gate.Inspect.class),
                        GateRef.class.getDeclaredMethod("askAsync", Gate.Inspect.class),
                        GateContext.class.getDeclaredMethod("schedule", Duration.class, Gate.Force.class),
                        GateContext.class.getDeclaredMethod("become", Gate.Broken.class)))
                .noneMatch(method -> Modifier.isPublic(method.getModifiers()));
    }

    @Test
    void theOtherMethodsArePublic() throws Exception {
        assertThat(List.of(
                        GateRef.class.getDeclaredMethod("spec"),
                        GateRef.class.getDeclaredMethod("send", Gate.Inspect.class),
                        GateRef.class.getDeclaredMethod("askAsync", Gate.Open.class),
                        GateContext.class.getDeclaredMethod("schedule", Duration.class, Gate.Inspect.class)))
                .allMatch(method -> Modifier.isPublic(method.getModifiers()));
    }
}
