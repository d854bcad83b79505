package casty.samples.thumbnails;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;
import java.io.IOException;

/** Scales images. A decoded image is large, so the size of the pool bounds the memory as well as the CPU. */
// region pool
@Actor(methods = true, refusals = InvalidImageException.class)
@Pool(name = "scalers", size = 4, queue = 100)
final class Scaler {
    @On
    byte[] scale(String photo, byte[] image) {
        try {
            return Images.thumbnailOf(image);
        } catch (IOException e) {
            throw new InvalidImageException(photo + " can't be read: " + e.getMessage());
        }
    }
}
// endregion pool
