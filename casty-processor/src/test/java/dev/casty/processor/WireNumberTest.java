package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.processor.model.WireId;
import org.junit.jupiter.api.Test;

/** The expected values are those of {@code StableHashTest} in casty-cluster, because both hashes must agree. */
class WireNumberTest {
    @Test
    void matchesTheClustersHash() {
        assertThat(WireId.of("")).isEqualTo(0xefd01f60ba992926L);
        assertThat(WireId.of("a")).isEqualTo(0x82a2a958a9bece5bL);
        assertThat(WireId.of("foobar")).isEqualTo(0x2c22194922d1672bL);
        assertThat(WireId.of("10.0.0.1:7100")).isEqualTo(0x9e85d392f2e1a320L);
        assertThat(WireId.of("käse-😀")).isEqualTo(0x68a9c4415378c09bL);
    }

    /** A known FNV-1a collision. The finalizer is a bijection, so it neither adds nor removes collisions. */
    @Test
    void differentNamesCanCollide() {
        assertThat(WireId.of("8yn0iYCKYHlIj4-BwPqk")).isEqualTo(WireId.of("GReLUrM4wMqfg9yzV3KQ"));
    }
}
