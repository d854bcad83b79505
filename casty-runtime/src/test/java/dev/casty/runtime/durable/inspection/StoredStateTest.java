package dev.casty.runtime.durable.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.format.EntryWriter;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The parts of a stored state are decoded separately, and follow the entries that are added later. */
class StoredStateTest {
    private final StoredState state = new StoredState();

    private StoredState.Written add(String key, Consumer<Packer> element) {
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(1);
        out.packString(key);
        out.packArrayHeader(1);
        element.accept(out);
        return state.add(ByteBufUtil.getBytes(out.buffer()));
    }

    private StoredState.Written remind(String name, long dueMillis) {
        return add(EntryWriter.REMINDERS, out -> {
            out.packArrayHeader(6);
            out.packString(name);
            out.packLong(dueMillis);
            out.packLong(0);
            out.packString("shop.Cart$Expire");
            out.packString("");
            out.packBinary(new byte[] {(byte) 0x80});
        });
    }

    @Test
    void aPartThatWasReadFollowsLaterEntries() {
        assertThat(remind("late", 20).parts()).containsExactly(EntryWriter.REMINDERS);
        assertThat(state.parts().reminderCount()).isOne();

        remind("early", 10);

        assertThat(state.parts().reminders())
                .extracting(each -> each.message().id())
                .containsExactly("early", "late");
        assertThat(state.fields()).isEmpty();
    }

    @Test
    void aDamagedPartKeepsFailingButHidesNoOtherAndCanBeExported() {
        remind("expiry", 10);
        add(EntryWriter.OUTBOX, out -> out.packInt(1));
        add(EntryWriter.OUTBOX, out -> out.packInt(2));

        assertThatThrownBy(state.parts()::deliveries).isInstanceOf(CodecException.class);
        assertThatThrownBy(state.parts()::deadLetters).isInstanceOf(CodecException.class);
        assertThat(state.parts().reminders().getFirst().message().simpleName()).isEqualTo("Cart.Expire");
        assertThat(state.parts().serialize(EntryWriter.OUTBOX)).containsExactly(0x92, 1, 2);
    }
}
