package casty.samples.tips;

import dev.casty.ActorSystem;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/users/{id}/email")
class EmailController {
    private final ActorSystem system;

    EmailController(ActorSystem system) {
        this.system = system;
    }

    @PutMapping
    void put(@PathVariable String id, @RequestParam String address) {
        change(id, Addresses.normalize(address));
    }

    // region change
    private void change(String id, String address) {
        var user = UserRef.of(system, id);
        String old = user.ask(new User.GetEmail());
        var previous = email(old.isEmpty() ? address : old); // so that new users share no participant
        system.transaction(user, previous, email(address)).run(tx -> {
            user.within(tx).ask(new User.ChangeEmail(old, address)); // refuses if `old` is outdated
            if (!address.isEmpty() && !address.equals(old)) {
                email(address).within(tx).ask(new Email.Pass("", id));
            }
            if (!old.isEmpty() && !old.equals(address)) {
                previous.within(tx).ask(new Email.Pass(id, ""));
            }
        });
    }
    // endregion change

    // region erase
    @DeleteMapping
    void erase(@PathVariable String id) {
        change(id, "");
        UserRef.of(system, id).ask(new User.Erase());
    }
    // endregion erase

    private EmailRef email(String address) {
        return EmailRef.of(system, Addresses.keyOf(address));
    }
}
