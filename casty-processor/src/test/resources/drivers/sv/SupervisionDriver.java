package sv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Supervision;
import dev.casty.annotation.MultiChildStrategy;
import dev.casty.annotation.SupervisionStrategy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SupervisionDriver {
    @Test
    void anEmptyAnnotationMeansTheDefaults() {
        assertThat(Supervision_PlainRef.spec().supervision()).isEqualTo(Supervision.DEFAULT);
    }

    @Test
    void everyAttributeReachesTheSpec() {
        assertThat(Supervision_FullRef.spec().supervision())
                .isEqualTo(new Supervision(
                        SupervisionStrategy.ESCALATE,
                        2,
                        Duration.ofHours(2),
                        Duration.ofMillis(500),
                        Duration.ofSeconds(90),
                        1.5,
                        0,
                        MultiChildStrategy.REST_FOR_ONE));
    }

    @Test
    void aDurationMayCombineUnits() {
        assertThat(Supervision_StoppingRef.spec().supervision())
                .isEqualTo(Supervision.stop().within(Duration.parse("PT1H1M1.001S")));
    }
}
