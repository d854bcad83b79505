package dev.casty.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StoreProfilesTest {
    private static final StoreProfiles PROFILES = new StoreProfiles(new TreeMap<>(Map.of(
            -1L, new StoreProfile("a", true),
            2L, new StoreProfile("", false),
            3L, new StoreProfile("a", true),
            4L, new StoreProfile("b", true))));

    private static final String STORED = "03" + "016101" + "0000" + "016201" + "04" + "ffffffffffffffff00"
            + "000000000000000201" + "000000000000000300" + "000000000000000402";

    @Test
    void theStoredFormNeverChanges() {
        assertThat(HexFormat.of().formatHex(PROFILES.toBytes())).isEqualTo(STORED);
        assertThat(StoreProfiles.of(HexFormat.of().parseHex(STORED))).isEqualTo(PROFILES);
    }

    @Test
    void aLaterVersionMayAppendToIt() {
        assertThat(StoreProfiles.of(HexFormat.of().parseHex(STORED + "ff"))).isEqualTo(PROFILES);
    }

    @Test
    void damagedInputIsReadOrRejectedAsMalformed() {
        Seeds.forEach(Depth.of(200, 2_000, 200_000), seed -> {
            var random = new Random(seed);
            var bytes = Arrays.copyOf(PROFILES.toBytes(), random.nextInt(1, STORED.length()));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

            var failure = catchThrowable(() -> StoreProfiles.of(bytes));

            assertThat(failure == null || failure instanceof MalformedException)
                    .as("%s", failure)
                    .isTrue();
        });
    }

    @Test
    void storesWithoutAZoneAreNeitherAZoneNorAMajority() {
        assertThat(PROFILES.hasEnoughZones()).isFalse();
        assertThat(PROFILES.zoneWithMajorityOf(List.of(2L, 4L, 9L))).isEmpty();
    }

    @Test
    void halfIsNoMajority() {
        assertThat(PROFILES.zoneWithMajorityOf(List.of(-1L, 3L, 4L))).contains("a");
        assertThat(PROFILES.zoneWithMajorityOf(List.of(-1L, 2L, 3L, 4L))).isEmpty();
    }
}
