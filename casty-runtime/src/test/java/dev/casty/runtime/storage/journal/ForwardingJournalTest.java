package dev.casty.runtime.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.OpenJournal;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForwardingJournalTest {
    /** A new default method of the interface would otherwise silently bypass the delegate. */
    @Test
    void forwardsEveryMethodExceptTheTwoThatCallOthers() {
        var inherited = Stream.of(ForwardingJournal.class.getMethods())
                .filter(method -> method.getDeclaringClass() == OpenJournal.class)
                .map(Method::getName);

        assertThat(inherited).containsExactlyInAnyOrder("read", "append");
    }
}
