package dev.casty.tests.erasure;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;
import dev.casty.annotation.RequestRetention;
import dev.casty.annotation.Sensitive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Puts a patient's name into every part of its state. */
@Actor
@Durable
@Queryable
@Keyed(value = "erasure.patient", idle = "2s")
@Emits(Patient.Admitted.class)
@RequestRetention(time = "1h")
final class Patient {
    record Admitted(@Sensitive String name, long fee) {}

    record Admit(String name) {}

    record Visit(String name) {}

    record Recall(String name) {}

    record Pay(long cents, boolean hasIban) {}

    record Echo(String text) {}

    record Erase(boolean deletes) {}

    record Discharge() {}

    record Describe() {}

    String name = "";

    @Sensitive
    String card = "";

    List<String> aliases = new ArrayList<>();
    long fees;
    int visits;
    int recalls;
    boolean isDischarged;

    Patient(String id) {}

    @On
    String admit(Admit admit, PatientContext ctx) {
        name = admit.name();
        aliases.add(name);
        card = "4711";
        fees += 100;
        ctx.emit(new Admitted(name, 100));
        ctx.deliverTo(ctx.self()).send(new Visit(name));
        ctx.remind("recall", Duration.ofSeconds(3), new Recall(name));
        ctx.deliverTo(LabRef.of(ctx.system(), "marked")).send(new Lab.Marked(name, 7));
        ctx.deliverTo(LabRef.of(ctx.system(), "plain")).send(new Lab.Plain(name));
        return "welcome, " + name;
    }

    @On
    void visit(Visit visit, PatientContext ctx) {
        if (isDischarged) {
            visits++;
        } else {
            ctx.stash();
        }
    }

    @On
    void recall(Recall recall) {
        recalls++;
    }

    @On
    void pay(Pay pay, PatientContext ctx) {
        var lab = ctx.deliverTo(LabRef.of(ctx.system(), "paid"));
        if (pay.hasIban()) {
            lab.send(new Lab.Fee("DE02", pay.cents()));
        } else {
            lab.send(new Lab.Tip(pay.cents()));
        }
    }

    @On
    String echo(Echo echo) {
        return echo.text();
    }

    @On
    void erase(Erase erase, PatientContext ctx) {
        name = "";
        card = "";
        aliases.clear();
        ctx.erase();
        if (erase.deletes()) {
            ctx.deleteState();
        }
    }

    @On
    void discharge(Discharge discharge, PatientContext ctx) {
        isDischarged = true;
        ctx.unstashAll();
    }

    @On
    String describe(Describe describe) {
        return "name=" + name + " fees=" + fees + " visits=" + visits + " recalls=" + recalls;
    }
}
