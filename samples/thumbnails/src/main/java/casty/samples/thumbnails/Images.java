package casty.samples.thumbnails;

import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Decodes, scales and encodes images with the JDK's ImageIO. */
final class Images {
    static final int THUMBNAIL_PIXELS = 128;
    /** A small file can declare a huge image, which would exhaust the memory of each worker that retries it. */
    private static final long MAX_PIXELS = 16_000_000;

    private Images() {}

    /** Returns a PNG whose longer side has {@link #THUMBNAIL_PIXELS}. */
    static byte[] thumbnailOf(byte[] image) throws IOException {
        var original = decode(image);
        int longer = Math.max(original.getWidth(), original.getHeight());
        int width = Math.max(1, original.getWidth() * THUMBNAIL_PIXELS / longer);
        int height = Math.max(1, original.getHeight() * THUMBNAIL_PIXELS / longer);
        var thumbnail = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        var graphics = thumbnail.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        graphics.drawImage(original, 0, 0, width, height, null);
        graphics.dispose();
        return encode(thumbnail);
    }

    static BufferedImage decode(byte[] image) throws IOException {
        try (var in = new MemoryCacheImageInputStream(new ByteArrayInputStream(image))) {
            var readers = ImageIO.getImageReaders(in);
            if (!readers.hasNext()) {
                throw new IOException("its format is unknown");
            }
            var reader = readers.next();
            try {
                reader.setInput(in);
                long pixels = (long) reader.getWidth(0) * reader.getHeight(0);
                if (pixels > MAX_PIXELS) {
                    throw new IOException("it must have at most " + MAX_PIXELS + " pixels, but has " + pixels);
                }
                return reader.read(0);
            } catch (RuntimeException e) {
                // The decoders also throw unchecked exceptions for damaged files.
                throw new IOException(e);
            } finally {
                reader.dispose();
            }
        }
    }

    static byte[] encode(BufferedImage image) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new MemoryCacheImageOutputStream(bytes)) {
            ImageIO.write(image, "png", out);
        }
        return bytes.toByteArray();
    }
}
