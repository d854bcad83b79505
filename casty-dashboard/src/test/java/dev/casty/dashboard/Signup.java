package dev.casty.dashboard;

import dev.casty.annotation.Await;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;

@Saga
@Keyed("signup")
@Emits(Signup.Registered.class)
@EventLog
abstract class Signup {
    record Register(String email) {}

    record Confirm() {}

    record Registered(@Sensitive String email) {}

    String email = "";

    Signup(String id) {}

    @Start
    void register(Register register, SignupContext ctx) {
        email = register.email();
        ctx.emit(new Registered(email));
    }

    @Step(undo = "close")
    void account() {}

    @Step(pointOfNoReturn = true)
    void mail(StepId id) {
        if (!email.contains("@")) {
            throw new IllegalArgumentException("550 no such mailbox");
        }
    }

    @Await(timeout = "3d")
    void confirmed(Confirm confirm) {}

    void close() {}
}
