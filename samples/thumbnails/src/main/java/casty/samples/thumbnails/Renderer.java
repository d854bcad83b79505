package casty.samples.thumbnails;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;

/** Runs one job on a worker node. The album repeats its call if that node crashes, or if the pool's queue is full. */
// region renderer
@Actor(methods = true, role = "worker", refusals = InvalidImageException.class)
@Keyed(value = "renderer", idle = "10s")
final class Renderer {
    Renderer(String album, String photo) {}

    @On
    byte[] render(String photo, byte[] image, RendererContext ctx) {
        return ScalerPool.of(ctx).ask(Duration.ofMinutes(1)).scale(photo, image);
    }
}
// endregion renderer
