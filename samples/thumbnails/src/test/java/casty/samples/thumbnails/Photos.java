package casty.samples.thumbnails;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;

/** Numbered photos. Each has its number as its color, so a thumbnail shows which upload it came from. */
final class Photos {
    private Photos() {}

    static String name(int number) {
        return number + ".png";
    }

    static byte[] image(int number) throws IOException {
        var image = new BufferedImage(256, 128, BufferedImage.TYPE_INT_RGB);
        var graphics = image.createGraphics();
        graphics.setColor(new Color(number));
        graphics.fillRect(0, 0, image.getWidth(), image.getHeight());
        graphics.dispose();
        return Images.encode(image);
    }

    static void assertIsThumbnailOf(int number, byte[] thumbnail) throws IOException {
        var image = Images.decode(thumbnail);
        assertThat(image.getWidth()).isEqualTo(128);
        assertThat(image.getHeight()).isEqualTo(64);
        assertThat(new Color(image.getRGB(64, 32))).isEqualTo(new Color(number));
    }
}
