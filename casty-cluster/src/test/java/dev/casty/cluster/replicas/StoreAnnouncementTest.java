package dev.casty.cluster.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.register.Charter;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreAnnouncementTest {
    @Test
    void anAnnouncementSurvivesARoundTrip() {
        for (var charter : List.of(Charter.NONE, Charter.of(List.of(1L, 2L)).with(3))) {
            var announcement = new StoreAnnouncement(7, true, true, true, true, true, true, true, charter);
            var bytes = Unpooled.buffer();
            announcement.write(bytes);
            assertThat(StoreAnnouncement.read(bytes)).isEqualTo(announcement);
            assertThat(bytes.isReadable()).isFalse();
        }
    }

    @Test
    void anEarlierVersionAnnouncesOnlyItsStorageId() {
        assertThat(StoreAnnouncement.read(Unpooled.buffer().writeLong(7)))
                .isEqualTo(new StoreAnnouncement(7, false, false, false, false, false, false, false, Charter.NONE));
    }
}
