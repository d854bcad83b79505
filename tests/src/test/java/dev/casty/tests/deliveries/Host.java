package dev.casty.tests.deliveries;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Orders a dinner with deliveries to a {@link Line}. */
@Actor
@Durable
final class Host {
    record Invite() {}

    record Answer(int number) {}

    record Look() {}

    private final LineRef line;

    List<Integer> answers = new ArrayList<>();

    Host(LineRef line) {
        this.line = line;
    }

    @On
    void invite(Invite event, HostContext ctx) {
        ctx.deliverTo(line).send(new Line.Order(1));
        ctx.deliverTo(line).send(new Line.Question(2));
    }

    @On
    void answer(Answer answer) {
        answers.add(answer.number());
    }

    @On
    List<Integer> look(Look question) {
        return List.copyOf(answers);
    }
}
