// expect: CASTY-0786 | role = "two words" | is not a valid role
// expect: CASTY-0786 | role = "" | is not a valid role
// expect: CASTY-0786 | role = "disk" | is durable, so it must not have a role | ctx.call
// expect: CASTY-0786 | Upload | is not serializable | the role gpu
// expect: CASTY-0786 | Download | the reply to | is not serializable
// expect: CASTY-0786 | upload(InputStream | is not serializable
// expect: CASTY-0786 | Thread owner | owner is not serializable
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.io.InputStream;
import java.time.Clock;

final class Roles {
    record Job() {}

    record Upload(InputStream data) {}

    record Download() {}

    @Actor(role = "two words")
    static final class Spaced {
        @On
        void work(Job job) {}
    }

    @Actor(role = "")
    static final class Blank {
        @On
        void work(Job job) {}
    }

    @Actor(role = "disk")
    @Durable
    static final class Stored {
        @On
        void work(Job job) {}
    }

    @Actor(role = "main")
    @Durable
    static final class StoredOnMain {
        @On
        void work(Job job) {}
    }

    @Actor(role = "gpu")
    static final class Records {
        @On
        void upload(Upload job) {}

        @On
        InputStream download(Download job) {
            return InputStream.nullInputStream();
        }
    }

    @Actor(methods = true, role = "gpu")
    static final class Operations {
        @On
        void upload(InputStream data) {}
    }

    @Actor(role = "gpu")
    static final class Arguments {
        Arguments(Thread owner, @Provided Clock clock) {}

        @On
        void work(Job job) {}
    }
}
