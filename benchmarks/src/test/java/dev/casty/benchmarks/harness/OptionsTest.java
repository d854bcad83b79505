package dev.casty.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class OptionsTest {
    @Test
    void onlyACompleteRunUpdatesThePageByDefault() {
        assertThat(Options.read().output()).isEqualTo(Page.inCheckout());
        assertThat(List.of("--quick", "--part carts", "--peer casty", "--subject casty", "--aot"))
                .allMatch(each -> Options.read(each).output() == null);
    }

    @Test
    void aResultOnThePageComesFromThreeJvmsByDefault() {
        assertThat(Options.read().plan(Part.WORKLOADS).forks()).isEqualTo(3);
        assertThat(Options.read("--quick").plan(Part.WORKLOADS).forks()).isEqualTo(1);
        assertThat(Options.read("--forks 2").plan(Part.WORKLOADS).forks()).isEqualTo(2);
    }

    @Test
    void aValueMayContainEqualsSigns() {
        var url = "jdbc:postgresql:shop?user=a&ssl=false";

        assertThat(Options.read("--forks=2 --postgres " + url).carts().postgres())
                .isEqualTo(url);
        assertThat(Options.read("--postgres=" + url).carts().postgres()).isEqualTo(url);
    }

    @Test
    void eachSelectionOfPaymentsAddsAllCombinationsOfItsLists() {
        var options = Options.read("--payment atomic --callers 1,8 --accounts 10,20 --then --payment saga");

        assertThat(options.payments().cases())
                .map(each -> each.load() + " " + each.callers() + " " + each.accounts())
                .containsExactly("ATOMIC 1 10", "ATOMIC 8 10", "ATOMIC 1 20", "ATOMIC 8 20", "SAGA 64 10000");
    }

    @Test
    void anOptionThatCannotTakeEffectIsAnError() {
        for (var each : List.of(
                "--part http --aot",
                "--part http --load cold",
                "--part carts --forks 2",
                "--load x",
                "--callers 0",
                "--jvm -Xmx1g",
                "--part carts --then --payment saga",
                "--rounds 1 --rounds 2",
                "--part carts --stored-ids 5",
                "--part payments --subject pekko")) {
            assertThatThrownBy(() -> Options.read(each), each).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
