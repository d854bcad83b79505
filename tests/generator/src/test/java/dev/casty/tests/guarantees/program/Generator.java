package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Generates a program from a seed. Each seed uses a random subset of the permitted features and faults (swarm testing,
 * Groce et al. 2012), because features that are always present hide each other's bugs.
 */
public final class Generator {
    private static final int MAX_ACTORS = 3;
    private static final int MAX_ACTIONS = 16;

    /** The features that are added to a finished program, in this order, so that each applies to the earlier ones. */
    private static final List<Feature> LAYERS = List.of(
            Feature.OUTBOX,
            Feature.FOLLOWERS,
            Feature.SLOW_RECEIVERS,
            Feature.EVENTS,
            Feature.REPAIR,
            Feature.DELIVERY_TERMS,
            Feature.NO_DEADLINE,
            Feature.LARGE_VALUES,
            Feature.DEPLOY,
            Feature.EVICTION,
            Feature.SHOP,
            Feature.BANK,
            Feature.RESPAWN,
            Feature.POOLS,
            Feature.SUBSCRIPTIONS,
            Feature.SCHEDULES);

    private final Storage storage;
    private final SplittableRandom random;
    private final List<Feature> features;
    private final List<Feature> added;
    private final Set<Fault> permittedFaults;
    private final List<Fault> faults;
    private final List<String> names;

    private Generator(
            Storage storage,
            long seed,
            Set<Feature> permittedFeatures,
            Set<Fault> permittedFaults,
            Set<Feature> required) {
        this.storage = storage;
        this.permittedFaults = permittedFaults;
        random = new SplittableRandom(seed * Storage.values().length + storage.ordinal()).split();
        double featureShare = random.nextDouble(0.15, 0.7);
        features = permittedFeatures.stream()
                .filter(each -> !Feature.ADDED.contains(each))
                .sorted()
                .filter(each -> random.nextDouble() < (isEffect(each) ? 0.7 : featureShare))
                .toList();
        double faultShare = random.nextInt(5) == 0 ? 0 : random.nextDouble(0.1, 0.6);
        faults = permittedFaults.stream()
                .sorted()
                .filter(each -> each.appliesTo(storage) && random.nextDouble() < faultShare)
                .toList();
        added = addedFeatures(seed, permittedFeatures, required);
        boolean hasKeys = added.contains(Feature.KEYS);
        names = IntStream.rangeClosed(0, random.nextInt(MAX_ACTORS))
                .mapToObj(number -> "worker-" + number + (hasKeys && number != 1 ? Program.KEYED : ""))
                .toList();
    }

    /** Generates a program that has the required features, which must be among {@link Feature#ADDED}. */
    public static Program generate(
            Storage storage, long seed, Set<Feature> features, Set<Fault> faults, Set<Feature> required) {
        if (required.contains(Feature.OVERLOAD)) {
            return new FloodGenerator(storage, seed, faults).program();
        }
        var generator = new Generator(storage, seed, features, faults, required);
        if (generator.added.contains(Feature.SERIAL)) {
            return new StepGenerator(storage, seed).program();
        }
        boolean newArguments = storage.isOneProcess() && generator.features.contains(Feature.NEW_ARGUMENTS);
        var actors = generator.names.stream().map(generator::setup).toList();
        var actions = new CallGenerator(seed, generator.added).rewrite(generator.actions());
        var program = new Program(storage, RetryLimit.forSeed(seed), seed, newArguments, actors, actions);
        if (generator.features.containsAll(List.of(Feature.STASH, Feature.DELETE))) {
            program = new StashGenerator(seed).addTo(program);
        }
        for (var feature : LAYERS) {
            program = generator.added.contains(feature) ? generator.add(feature, program) : program;
        }
        return program;
    }

    private Program add(Feature feature, Program program) {
        long seed = program.seed();
        return switch (feature) {
            case OUTBOX -> new OutboxGenerator(seed, features, names).addTo(program);
            case FOLLOWERS -> new FollowerGenerator(seed).addTo(program);
            case SLOW_RECEIVERS -> new SlowReceiverGenerator(seed, added).addTo(program);
            case EVENTS -> EventGenerator.addTo(program);
            case REPAIR -> new RepairGenerator(seed, added).addTo(program);
            case DELIVERY_TERMS -> new TermsGenerator(seed, feature).addDeliveryTerms(program);
            case NO_DEADLINE -> new TermsGenerator(seed, feature).removeDeadlines(program);
            case LARGE_VALUES -> new LargeValueGenerator(seed).addTo(program);
            case DEPLOY -> new DeploymentGenerator(seed, added).addTo(program);
            case EVICTION -> EvictionGenerator.addTo(program);
            case SHOP -> TradeGenerator.addTo(program);
            case BANK -> ErrandGenerator.addTo(program, permittedFaults);
            case RESPAWN -> RespawnGenerator.addTo(program);
            case POOLS -> JobGenerator.addTo(program);
            case SUBSCRIPTIONS -> SubscriptionGenerator.addTo(program, permittedFaults);
            case SCHEDULES -> ScheduleGenerator.addTo(program);
            default -> throw new IllegalArgumentException(feature + " is not a layer");
        };
    }

    /** Every fourth seed combines all the layers, and the others select a random subset. */
    private static List<Feature> addedFeatures(long seed, Set<Feature> permitted, Set<Feature> required) {
        var random = new SplittableRandom(~seed).split();
        return Feature.ADDED.stream()
                .filter(each -> each != Feature.OVERLOAD)
                .sorted()
                .filter(each -> required.contains(each)
                        || (each == Feature.SERIAL
                                ? required.isEmpty() && seed % 4 == 2
                                : seed % 4 == 0 || random.nextInt(4) == 0))
                .filter(permitted::contains)
                .toList();
    }

    private static boolean isEffect(Feature feature) {
        return feature == Feature.DELIVER || feature == Feature.CALL || feature == Feature.REMIND;
    }

    private Setup setup(String name) {
        return new Setup(
                name,
                sometimes(Feature.MAILBOX) ? oneOf(List.of(Setup.Queue.values())) : Setup.Queue.UNBOUNDED,
                sometimes(Feature.SUPERVISION) ? oneOf(List.of(Setup.OnFailure.values())) : Setup.OnFailure.DEFAULT,
                sometimes(Feature.PASSIVATION) ? oneOf(List.of(20, 500, 3_000, 12_000)) : 0,
                sometimes(Feature.REMIND_ON_START) && random.nextBoolean() ? random.nextInt(4_000, 20_000) : 0);
    }

    private List<Action> actions() {
        var commands = new CommandGenerator(random, features, names);
        var actions = new ArrayList<Action>();
        for (int left = random.nextInt(2, MAX_ACTIONS); left > 0; left--) {
            int node = random.nextInt(MAX_ACTORS);
            if (!faults.isEmpty() && random.nextInt(3) == 0) {
                var fault = oneOf(faults);
                actions.add(new Action.Inject(fault, node, faultMillis(fault)));
            } else if (features.contains(Feature.READ_ONLY) && random.nextInt(8) == 0) {
                actions.add(new Action.Query(node));
            } else if (features.contains(Feature.ATOMIC) && storage.hasTransactions() && random.nextInt(3) == 0) {
                actions.add(new Action.Atomic(node, commands.transaction(), random.nextInt(4) == 0));
            } else {
                actions.add(new Action.Ask(node, oneOf(names), commands.request()));
            }
            if (random.nextInt(4) != 0) {
                actions.add(new Action.Wait(waitMillis()));
            }
        }
        return List.copyOf(actions);
    }

    /** Ranges from the middle of a commit to longer than the runtime's periodic work. */
    private int waitMillis() {
        return switch (random.nextInt(6)) {
            case 0 -> 0;
            case 1, 2 -> random.nextInt(1, 30);
            case 3, 4 -> random.nextInt(30, 3_000);
            default -> random.nextInt(3_000, 15_000);
        };
    }

    /** Long faults are rare, because they are expensive to simulate. */
    private int faultMillis(Fault fault) {
        if (random.nextInt(fault == Fault.EXTERNAL_OUTAGE ? 4 : 25) == 0) {
            return random.nextInt(30_000, 150_000);
        }
        return random.nextInt(3) == 0 ? random.nextInt(1, 1_000) : random.nextInt(1_000, 15_000);
    }

    private boolean sometimes(Feature feature) {
        return features.contains(feature) && random.nextInt(3) != 0;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
