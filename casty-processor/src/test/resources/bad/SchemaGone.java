// casty.schema: bad.Door becomes Closed: bad.Door$Closed
// casty.schema: bad.Door keeps colours: Map<bad.Door$Key,bad.Door$Colour>
// casty.schema: bad.Door keeps payment: bad.Door$Payment
// casty.schema: bad.Door needs (owner: String)
// casty.schema: bad.Door takes bad.Door$Open: bad.Door$Open
// casty.schema: bad.Door takes bad.Door$Shut: bad.Door$Shut
// casty.schema: bad.Door$Closed has nothing
// casty.schema: bad.Door$Colour is BLUE
// casty.schema: bad.Door$Colour is GREY
// casty.schema: bad.Door$Key has number: int
// casty.schema: bad.Door$Key has shape: String
// casty.schema: bad.Door$Open has nothing
// casty.schema: bad.Door$Payment permits Card: bad.Door$Card
// casty.schema: bad.Door$Payment permits Cash: bad.Door$Cash
// casty.schema: bad.Door$Card has nothing
// casty.schema: bad.Door$Cash has nothing
// casty.schema: bad.Door$Shut has nothing
// casty.schema: bad.Lamp keeps isOn: boolean
// casty.schema: bad.Door:defaults version 3
// casty.schema: bad.Lamp:defaults version 3
// expect: CASTY-0222 | class Locked | the behavior Closed was removed from Door | if it was renamed to Locked
// expect: CASTY-0222 | class Door | Door no longer accepts Shut | if it was renamed, add
// expect: CASTY-0222 | Door(String owner, int height) | no constructor of Door can be called with the earlier arguments (owner: String)
// expect: CASTY-0222 | record Key | shape was removed from Key | Key is a set element or map key
// expect: CASTY-0222 | LIGHT | GREY was removed from Colour, but stored data may still contain it | if it was renamed to LIGHT, add @StableName("GREY") to it
// expect: CASTY-0222 | sealed interface Payment | Cash was removed from Payment
// expect: CASTY-0222 | class Lamp | Lamp is no longer @Durable
package bad;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.HashMap;
import java.util.Map;

@Actor
@Durable
final class Door {
    record Open() {}

    Door(String owner, int height) {}

    enum Colour {
        BLUE,
        LIGHT
    }

    record Key(int number) {}

    sealed interface Payment {}

    record Card() implements Payment {}

    Map<Key, Colour> colours = new HashMap<>();
    Payment payment;

    @On
    void open(Open order) {}

    static final class Locked implements Behavior {
        @On
        void open(Open order) {}
    }
}

@Actor
final class Lamp {
    record Press() {}

    boolean isOn;

    @On
    void press(Press order) {}
}
