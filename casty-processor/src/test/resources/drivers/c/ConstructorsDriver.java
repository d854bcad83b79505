package c;

import static dev.casty.processor.driver.Wire.copyFactory;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSpec;
import dev.casty.codec.CodecException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConstructorsDriver {
    @Test
    @SuppressWarnings("unchecked") // generic varargs without @SafeVarargs
    void eachSpecCallsItsOwnConstructorBeforeAndAfterSerialization() throws Throwable {
        assertArguments(ManyRef.spec());
        assertArguments(ManyRef.spec(1, List.of("a")), 1, List.of("a"));
        assertArguments(ManyRef.spec(1L, Map.of("a", 2)), 1L, Map.of("a", 2));
        assertArguments(
                ManyRef.spec(new Many.Work(), new int[][] {{3}}, 'c', new byte[] {4}), new Many.Work(), 3, 'c', (byte)
                        4);
    }

    @Test
    void aCheckedExceptionIsThrownWhenTheActorIsCreated() {
        var factory = copyFactory(ManyDispatch.TYPE, ManyRef.spec("a", "b"));

        assertThatThrownBy(factory::create).isInstanceOf(IOException.class);
    }

    @Test
    void aGenericConstructorHasASpecThatIsNotSerializable() throws Throwable {
        var spec = ManyRef.spec(List.<Job>of(), IOException.class);

        assertThat(spec.factory().create()).isInstanceOf(Many.class);
        assertThatThrownBy(() -> copyFactory(ManyDispatch.TYPE, spec)).isInstanceOf(CodecException.class);
    }

    @Test
    void aPrivateConstructorHasNoSpec() {
        assertThatThrownBy(() -> ManyRef.class.getDeclaredMethod("spec", Runnable.class))
                .isInstanceOf(NoSuchMethodException.class);
    }

    private static void assertArguments(ActorSpec<ManyRef> spec, Object... expected) throws Throwable {
        assertThat(((Many) spec.factory().create()).arguments).containsExactly(expected);
        assertThat(copyFactory(ManyDispatch.TYPE, spec).create().arguments).containsExactly(expected);
    }

    private interface Job extends Comparable<Job>, Runnable {}
}
