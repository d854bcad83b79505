package dev.casty.tests.guarantees.program;

import java.util.List;
import java.util.stream.Stream;

/** Changes the terms of some of a program's deliveries and calls. */
final class TermsGenerator {
    /** An actor that no other message reaches. Its start hook would give it a state. */
    private static final Setup ABSENT =
            new Setup(Program.keyed(7), Setup.Queue.UNBOUNDED, Setup.OnFailure.DEFAULT, 0, 19_000);

    private final Choices choices;

    TermsGenerator(long seed, Feature feature) {
        choices = new Choices(seed, feature);
    }

    Program addDeliveryTerms(Program program) {
        var changed = program.rewrite(this::sometimesChangeTerms);
        if (!choices.oneIn(4)) {
            return changed;
        }
        var misaddressed = new Command.Deliver(ABSENT.name(), Command.Terms.IF_EXISTS, List.of(new Command.Change()));
        return choices.insert(changed, List.of(choices.ask(choices.oneOf(program.names()), misaddressed)))
                .withActors(Stream.concat(program.actors().stream(), Stream.of(ABSENT))
                        .toList());
    }

    Program removeDeadlines(Program program) {
        return program.rewrite(each -> each instanceof Command.Invoke call && choices.oneIn(2)
                ? new Command.Invoke(call.receiver(), 0, call.isDeferred(), Command.succeedingAtLast(call.body()))
                : each);
    }

    private Command.WithBody sometimesChangeTerms(Command.WithBody command) {
        if (command instanceof Command.Call call && call.style() == Command.Style.BLOCKING && choices.oneIn(2)) {
            return new Command.Call(Command.Style.COMPENSATION, call.failures(), Command.succeedingAtLast(call.body()));
        }
        if (!(command instanceof Command.Deliver deliver) || deliver.terms() != Command.Terms.PLAIN) {
            return command;
        }
        if (choices.oneIn(3)) {
            return new Command.Deliver(
                    deliver.receiver(), Command.Terms.COMPENSATION, Command.succeedingAtLast(deliver.body()));
        }
        return deliver.receiver().endsWith(Program.KEYED) && choices.oneIn(3)
                ? new Command.Deliver(deliver.receiver(), Command.Terms.IF_EXISTS, deliver.body())
                : deliver;
    }
}
