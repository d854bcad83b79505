package a;

import static dev.casty.processor.driver.Wire.copy;
import static dev.casty.processor.driver.Wire.copyFactory;
import static dev.casty.processor.driver.Wire.messageCodec;
import static org.assertj.core.api.Assertions.assertThat;

import b.Pong;
import b.PongRef;
import dev.casty.ActorSystem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CircleDriver {
    @Test
    void actorsReferToEachOthersRefsAcrossPackages(ActorSystem system) {
        var pong = system.actor(PongRef.spec(null));
        var ping = system.actor(PingRef.spec(pong, Map.of()));

        assertThat(ping.ask(new Ping.Who())).isEqualTo(pong);
        assertThat(pong.ask(new Pong.Ball(ping, null))).isEqualTo(ping);
    }

    @Test
    void refsRoundTripInsideCollectionsAndArrays(ActorSystem system) throws Throwable {
        var pong = system.actor(PongRef.spec(null));
        var serve = new Ping.Serve(pong, List.of(Map.of("x", pong)), new PongRef[] {pong});

        var copy = (Ping.Serve) copy(messageCodec(PingDispatch.TYPE, serve), serve);
        var ping = copyFactory(PingDispatch.TYPE, PingRef.spec(pong, Map.of("y", List.of(pong))))
                .create();

        assertThat(copy.to()).isEqualTo(pong);
        assertThat(copy.others()).isEqualTo(serve.others());
        assertThat(copy.more()).containsExactly(pong);
        assertThat(ping.known).isEqualTo(Map.of("y", List.of(pong)));
    }
}
