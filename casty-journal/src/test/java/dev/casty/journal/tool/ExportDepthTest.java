package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.codec.Unpacker;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.tool.DeepValues.Box;
import dev.casty.journal.tool.DeepValues.Node;
import dev.casty.journal.tool.DeepValues.Onion;
import dev.casty.journal.tool.Vault.Place;
import dev.casty.testkit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The deepest value that an actor has acknowledged can be recovered, exported and imported, wherever it is stored. */
class ExportDepthTest {
    /** Each step adds at most three levels, and the leaf and the place take at most five. */
    private static final int MIN_STEPS = (Unpacker.MAX_DEPTH - 5) / 3;

    @TempDir
    Path directory;

    /** A value that an actor has acknowledged after a number of steps, and that was refused when it grew once more. */
    private record Kept(Place place, String name, int steps, String text) {}

    @ParameterizedTest
    @EnumSource(Place.class)
    void theDeepestValueIsRecovered(Place place) {
        Seeds.forEach(
                Depth.of(10, 30, 500),
                seed -> Simulation.run(seed, new MemoryJournal(), sim -> {
                    var kept = grow(sim.system(), place, seed);
                    sim.runUntilIdle();
                    sim.restart();

                    peer(sim.system(), kept.name()).ask(new Vault.Open());
                    vault(sim.system(), kept.name());
                    sim.advance(Vault.REMINDER_DELAY.multipliedBy(2));
                    assertThat(show(sim.system(), kept)).isEqualTo(kept.text());
                }));
    }

    @Test
    void theDeepestValuesAreExportedAndImported() throws IOException {
        var source = directory.resolve("source");
        var target = Files.createDirectory(directory.resolve("target"));
        var all = new ArrayList<Kept>();
        try (var system = open(source)) {
            for (var place : Place.values()) {
                Seeds.forEach(Depth.of(2, 3, 10), seed -> all.add(grow(system, place, seed)));
            }
        }

        for (var kept : all) {
            move(kept.name(), source, target);
            if (kept.place() == Place.STASH) {
                move(kept.name() + "-peer", source, target);
            }
        }

        try (var system = open(target)) {
            all.stream()
                    .filter(kept -> !List.of(Place.DELIVERY, Place.STASH, Place.REMINDER)
                            .contains(kept.place()))
                    .forEach(kept -> assertThat(show(system, kept)).isEqualTo(kept.text()));
        }
    }

    private static ActorSystem open(Path journal) {
        return ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(journal).segmentBytes(1 << 20))
                .build();
    }

    private void move(String name, Path source, Path target) {
        var file = directory.resolve(name + ".txt").toString();
        var exported = Run.of(directory, "export", source.toString(), "/" + name, file);
        assertThat(exported.status()).as("%s", exported).isZero();
        var imported = Run.of(directory, "import", target.toString(), file);
        assertThat(imported.status()).as("%s", imported).isZero();
    }

    /** Stores ever deeper values until one is refused. */
    private static Kept grow(ActorSystem system, Place place, long seed) {
        var random = new Random(new SplittableRandom(seed).nextLong());
        var name = place + "-" + seed;
        var peer = peer(system, name);
        var vault = vault(system, name);
        boolean isCustom = place == Place.CUSTOM_FIELD || place == Place.CUSTOM_BEHAVIOR;
        Node node = DeepValues.leaf(random, peer);
        var box = new Box(null, new Onion(random.nextBoolean() ? Unpacker.MAX_DEPTH : 1));
        Kept kept = null;
        for (int step = 0; step <= Unpacker.MAX_DEPTH; step++) {
            try {
                vault.ask(new Vault.Keep(place, node, box, peer));
                if (place == Place.REPLY) {
                    vault.once("step-" + step).ask(new Vault.Recall());
                }
            } catch (AskException refusal) {
                assertThat(refusal).hasStackTraceContaining("maximum nesting depth of 32");
                assertThat(step).isGreaterThanOrEqualTo(isCustom ? Unpacker.MAX_DEPTH : MIN_STEPS);
                return kept;
            }
            kept = new Kept(place, name, step, String.valueOf(isCustom ? box : node));
            node = DeepValues.around(node, random);
            box = new Box(box, null);
        }
        throw new AssertionError("no value was refused in " + name);
    }

    private static String show(ActorSystem system, Kept kept) {
        return switch (kept.place()) {
            case DELIVERY, STASH -> peer(system, kept.name()).ask(new Vault.Show(kept.place()));
            case REPLY ->
                String.valueOf(
                        vault(system, kept.name()).once("step-" + kept.steps()).ask(new Vault.Recall()));
            default -> vault(system, kept.name()).ask(new Vault.Show(kept.place()));
        };
    }

    private static VaultRef vault(ActorSystem system, String name) {
        return system.actor(name, VaultRef.spec());
    }

    private static VaultRef peer(ActorSystem system, String name) {
        return vault(system, name + "-peer");
    }
}
