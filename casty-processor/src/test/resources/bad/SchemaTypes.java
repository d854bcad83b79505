// casty.schema: bad.Account keeps at: LocalDateTime
// casty.schema: bad.Account keeps count: Integer
// casty.schema: bad.Account keeps lines: Map<String,bad.Account$Line>
// casty.schema: bad.Account keeps names: List<String>
// casty.schema: bad.Account keeps total: long
// casty.schema: bad.Account needs ()
// casty.schema: bad.Account takes bad.Account$Pay: bad.Account$Pay
// casty.schema: bad.Account$Line has code: String
// casty.schema: bad.Account$Line has currency: Currency@bad.CurrencyCodec
// casty.schema: bad.Account$Line has pieces: int
// casty.schema: bad.Account$Line has tags: List<String>
// casty.schema: bad.Account$Pay has amount: int
// casty.schema: bad.Clerk keeps nothing
// casty.schema: bad.Clerk needs ()
// casty.schema: bad.Clerk saves int
// casty.schema: bad.Clerk takes bad.Account$Pay: bad.Account$Pay
// casty.schema: bad.Account:defaults version 3
// casty.schema: bad.Clerk:defaults version 3
// expect: CASTY-0221 | Instant at | at of Account changed from LocalDateTime to Instant | bad.Account keeps at: LocalDateTime
// expect: CASTY-0221 | int count | stored values may be null, which int cannot hold
// expect: CASTY-0221 | Set<String> names | edits of a List can only be replayed on a List
// expect: CASTY-0221 | int total | not every value of long can be read as int
// expect: CASTY-0221 | Colour code | code of Line changed from String to Colour | not every value of String can be read as Colour
// expect: CASTY-0221 | String currency | values written by bad.CurrencyCodec can only be read by that codec
// expect: CASTY-0221 | Set<String> tags | not every value of List<String> can be read as Set<String>
// expect: CASTY-0221 | @Durable | the state of Clerk changed from the result of a @SaveState method to fields
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

@Actor
@Durable
final class Account {
    enum Colour {
        RED
    }

    record Pay(int amount) {}

    record Line(
            long pieces,
            Colour code,
            String currency,
            Set<String> tags) {}

    Instant at;
    int count;
    Map<String, Line> lines = new HashMap<>();
    Set<String> names = new HashSet<>();
    int total;

    @On
    void pay(Pay order) {}
}

@Actor
@Durable
final class Clerk {
    int salary;

    @On
    void pay(Account.Pay order) {}
}
