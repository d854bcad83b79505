package nämes;

import static dev.casty.processor.driver.FakeRuntime.call;
import static dev.casty.processor.driver.Wire.assertRoundTrips;
import static dev.casty.processor.driver.Wire.keys;
import static dev.casty.processor.driver.Wire.messageCodec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.processor.driver.FakeRuntime;
import dev.casty.spi.Handlers;
import org.junit.jupiter.api.Test;

class NamesDriver {
    @Test
    void namesMayBeUnicodeOrMatchGeneratedVariables(ActorSystem system) {
        var actor = system.actor(GrößeRef.spec("message", 1, "actor", "timeout", "type", "$"));

        assertThat(actor.ask(new Größe.Übergabe("groß"))).isEqualTo("message");
        assertRoundTrips(GrößeDispatch.TYPE, new Größe.Übergabe("groß"), new Größe.$Dollar_());
    }

    @Test
    void aUnicodeComponentIsWrittenUnderItsOwnName() {
        var message = new Größe.Übergabe("groß");

        assertThat(keys(out -> messageCodec(GrößeDispatch.TYPE, message).write(out, message)))
                .containsExactly("größe");
    }

    @Test
    void behaviorsNamedLikeGeneratedConstantsKeepTheirOwnHandlers() {
        var runtime = new FakeRuntime();
        var context = GrößeDispatch.TYPE.context(runtime.cell());

        context.become(new Größe.Type());
        context.become(new Größe.Base());
        context.become(new Größe.Messages());
        context.become(new Größe.HTTPClosedÜber2Go.Base());

        assertThat(runtime.calls())
                .extracting(become -> ((Handlers<?>) become.getLast()).name())
                .containsExactly("Größe.Type", "Größe.Base", "Größe.Messages", "Größe.HTTPClosedÜber2Go.Base");
    }

    @Test
    void unionMembersMayBeNamedLikeKeywordsAndLikeEachOther() {
        var first = new FakeRuntime();
        var second = new FakeRuntime();
        var third = new FakeRuntime();
        var union = ClassRef.of(
                first.ref(DefaultDispatch.TYPE),
                second.ref(MessageDispatch.TYPE),
                third.ref(Other_DefaultDispatch.TYPE));

        union.send(new Default.Work());
        union.send(new Message.Play());
        union.send(new Other.Default.Rest());

        assertThat(first.calls()).containsExactly(call("tell", new Default.Work()));
        assertThat(second.calls()).containsExactly(call("tell", new Message.Play()));
        assertThat(third.calls()).containsExactly(call("tell", new Other.Default.Rest()));
    }
}
