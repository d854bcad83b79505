package h;

import static dev.casty.processor.driver.FakeRuntime.call;
import static dev.casty.processor.driver.FakeRuntime.dispatch;
import static dev.casty.processor.driver.Wire.assertRoundTrips;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.Recipient;
import dev.casty.processor.driver.FakeRuntime;
import dev.casty.spi.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class HierarchyDriver {
    @Test
    void eachLeafOfASealedHierarchyReachesItsMostSpecificHandler(ActorSystem system) {
        var canvas = system.actor(CanvasRef.spec());

        assertThat(canvas.ask(new Round.Oval.Egg())).isEqualTo(2);
        assertThat(canvas.ask(new Round.Oval.Ellipse(1, 2))).isEqualTo(1);
        assertThat(List.of(
                        canvas.ask(new Round.Circle(1)),
                        canvas.ask(new Shape.Square(1)),
                        canvas.ask(Kind.LARGE),
                        canvas.ask(new Free() {}),
                        canvas.ask(new Base()),
                        canvas.ask(new Base.Derived()),
                        canvas.ask(new Base.Open() {})))
                .containsOnly(0.0);
    }

    @Test
    void aBehaviorChoosesAmongItsOwnHandlers() throws Throwable {
        var runtime = new FakeRuntime();
        var context = CanvasDispatch.TYPE.context(runtime.cell());
        var drawing = new Canvas().new Drawing();

        assertThat(dispatch(CanvasDispatch.DRAWING, drawing, new Round.Circle(1), context))
                .isEqualTo(4.0);
        assertThat(dispatch(CanvasDispatch.DRAWING, drawing, new Round.Oval.Ellipse(1, 2), context))
                .isEqualTo(5.0);
        assertThat(dispatch(CanvasDispatch.DRAWING, drawing, new Round.Oval.Egg(), context))
                .isEqualTo(Outcome.SILENT);
        assertThat(runtime.calls()).containsExactly(call("reply", 1.0));
    }

    @Test
    void sealedSupertypesAreAcceptedAsAWhole() {
        assertThat(List.of(Shape.class, Round.class, Round.Oval.class, Drawn.class))
                .allMatch(CanvasDispatch.TYPE.messages()::takesAll);
        assertThat(Recipient.class).isAssignableFrom(CanvasRef.class);
    }

    @Test
    void recordsAndEnumsRoundTrip() {
        assertRoundTrips(
                CanvasDispatch.TYPE, Kind.SMALL, Kind.LARGE, new Round.Circle(1), new Round.Oval.Ellipse(1, 2));
    }
}
