package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Puts the shop's trades between the actions of a program, so that they meet its faults and deployments. */
final class TradeGenerator {
    private static final List<Trade> SAGAS =
            List.of(Trade.PURCHASE, Trade.PURCHASE, Trade.APPROVE, Trade.APPROVE, Trade.CANCEL);
    private static final List<Trade> ALL = Stream.concat(
                    SAGAS.stream(),
                    Stream.of(Trade.SELL, Trade.SELL, Trade.SELL, Trade.SELL, Trade.ERASE, Trade.REBUILD))
            .toList();

    private TradeGenerator() {}

    static Program addTo(Program program) {
        var choices = new Choices(program.seed(), Feature.SHOP);
        var trades = program.storage().hasReadModels() ? ALL : SAGAS;
        var actions = new ArrayList<Action>();
        for (var action : program.actions()) {
            for (int left = choices.oneIn(1 + program.actions().size() / 20) ? choices.between(0, 3) : 0;
                    left > 0;
                    left--) {
                actions.add(new Action.Shop(
                        choices.node(), choices.oneOf(trades), choices.between(0, Program.SHOP_KEYS - 1)));
                if (choices.oneIn(3)) {
                    actions.add(new Action.Wait(choices.between(0, 20)));
                }
            }
            actions.add(action);
        }
        return program.withActions(List.copyOf(actions));
    }
}
