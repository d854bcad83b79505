package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.carts.CartLoad;
import dev.casty.benchmarks.carts.CartsBenchmark;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.payments.PaymentCase;
import dev.casty.benchmarks.payments.PaymentsBenchmark;
import dev.casty.benchmarks.remote.RemoteForks;
import dev.casty.benchmarks.subject.Subject;
import dev.casty.benchmarks.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Option;

/**
 * Regenerates the README's figures. Each of its runs starts new JVMs and a new database, so a range also covers the
 * differences between starts. With {@code --quick}, it only checks that it works.
 */
public final class ReadmeBenchmark {
    private static final int RUNS = 3;
    private static final PageRegion FIGURES = new PageRegion("figures");
    private static final PageRegion ORIGIN = new PageRegion("readme");

    @Option(names = "--quick")
    private boolean quick;

    private final ReadmeFigures figures = new ReadmeFigures();

    private ReadmeBenchmark() {}

    public static void main(String[] args) throws IOException, SQLException, InterruptedException {
        Locale.setDefault(Locale.ROOT);
        var benchmark = new ReadmeBenchmark();
        Arguments.parse(benchmark, args);
        benchmark.run(Objects.requireNonNull(Page.inCheckout(), "the working directory must be in the checkout"));
    }

    private void run(Path page) throws IOException, SQLException, InterruptedException {
        var origin = Origin.of(options(""));
        for (int run = 1; run <= (quick ? 1 : RUNS); run++) {
            measureWorkloads();
            measureRemoteAsks();
            measureCarts();
            measurePayments();
            System.out.println("== after run " + run + "\n" + figures.markdown());
        }
        if (!quick) {
            fill(page.resolveSibling("../README.md").normalize(), FIGURES, figures.markdown());
            fill(page, ORIGIN, origin.markdown());
        }
    }

    private void measureWorkloads() throws InterruptedException {
        var workloads = new Workloads(
                List.of(Workload.PING_PONG_16, Workload.BANK),
                List.of(Peer.CASTY, Peer.PEKKO_TUNED),
                plan(Part.WORKLOADS));
        requireSuccess(workloads.measure());
        figures.addAgainstPekko("ping-pong in memory, tuned Pekko", ratio(workloads, Workload.PING_PONG_16));
        figures.addAgainstPekko("asks with stashing, tuned Pekko", ratio(workloads, Workload.BANK));
    }

    private static double ratio(Workloads workloads, Workload workload) {
        return workloads.rate(workload, Peer.CASTY) / workloads.rate(workload, Peer.PEKKO_TUNED);
    }

    private void measureRemoteAsks() throws InterruptedException {
        var remote = new RemoteForks(plan(Part.REMOTE_ASKS));
        requireSuccess(remote.measureSingleAsks());
        figures.addAgainstPekko("remote asks, one at a time", remote.singleAskRatio());
    }

    /** Compares with whichever kind of Pekko's persistence is faster. */
    private void measureCarts() throws IOException, SQLException, InterruptedException {
        var carts = new CartsBenchmark(
                options("--subject casty-cluster,pekko,pekko-state --load busy").carts());
        requireSuccess(carts.measure());
        double pekko =
                Math.max(carts.rate(Subject.PEKKO, CartLoad.BUSY), carts.rate(Subject.PEKKO_STATE, CartLoad.BUSY));
        figures.addAgainstPekko(
                "durable counters on three nodes, tuned Pekko",
                carts.rate(Subject.CASTY_CLUSTER, CartLoad.BUSY) / pekko);
    }

    private void measurePayments() throws IOException, SQLException {
        var options = options("--payment transfer,merchant,atomic,contended --then --payment atomic --callers 1"
                        + " --then --payment saga")
                .payments();
        var payments = new PaymentsBenchmark(options);
        requireSuccess(payments.measure());
        for (var each : options.cases()) {
            double baseline = payments.rate(each, Subject.TRANSACTION);
            figures.addPayment(
                    title(each),
                    payments.rate(each, Subject.UPSERT) / baseline,
                    payments.rate(each, Subject.CASTY) / baseline,
                    payments.rate(each, Subject.CASTY_CLUSTER) / baseline);
        }
        figures.addWarmUp(payments.coldStartSeconds(Subject.CASTY), payments.coldStartSeconds(Subject.CASTY_CLUSTER));
    }

    private static String title(PaymentCase conditions) {
        return switch (conditions.load()) {
            case TRANSFER -> "transfers by delivery";
            case MERCHANT -> "transfers to one merchant";
            case ATOMIC -> conditions.callers() == 1 ? "transactions, one caller" : "Casty transactions";
            case CONTENDED -> "transactions among ten accounts";
            case SAGA -> "sagas";
            case WALLET, DEPOSIT, STORED_IDS -> throw new AssertionError(conditions);
        };
    }

    /** Each run yields one value per figure, so it needs only one fork. */
    private Plan plan(Part part) {
        return options("").plan(part).withForks(1);
    }

    private Options options(String selection) {
        return Options.read(quick ? "--quick" : "", selection);
    }

    private static void requireSuccess(Section section) {
        System.out.println(section.markdown());
        if (section.failures() > 0) {
            throw new IllegalStateException(section.failures() + " measurements failed, so the README is unchanged");
        }
    }

    private static void fill(Path file, PageRegion region, String markdown) throws IOException {
        Files.writeString(file, region.fill(Files.readString(file), markdown));
    }
}
