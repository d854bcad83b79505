package casty.samples.mixed;

import dev.casty.ActorSystem;
import dev.casty.NoReplyException;

/** Demonstrates dedicated handlers for some messages, with a fallback handler for the rest. */
final class Main {
    void main() {
        try (var system = ActorSystem.create()) {
            // region cart
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.send(new CartMessage.AddItem("teapot"));
            cart.send(new CartMessage.AddItem("kettle"));
            cart.send(new CartMessage.RemoveItem("teapot"));
            IO.println(cart.ask(new CartMessage.Describe()));

            cart.ask(new CartMessage.Empty());
            int count = cart.ask(new CartMessage.CountItems());
            IO.println("after that: " + count);
            // endregion cart

            // region forgetful
            ForgetfulCartRef forgetful = system.actor("forgetful", ForgetfulCartRef.spec());
            try {
                forgetful.ask(new CartMessage.CountItems());
            } catch (NoReplyException e) {
                IO.println(e.getMessage());
            }
            // endregion forgetful
        }
    }
}
