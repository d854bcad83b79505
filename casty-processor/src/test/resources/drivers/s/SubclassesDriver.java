package s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import org.junit.jupiter.api.Test;

class SubclassesDriver {
    @Test
    void aMessageReachesTheHandlerOfItsClosestSuperclass(ActorSystem system) {
        var animals = system.actor(AnimalsRef.spec());

        assertThat(animals.ask(new Animals.Plant() {})).isEqualTo(0);
        assertThat(animals.ask(new Animals.Animal())).isEqualTo(1);
        assertThat(animals.ask(new Animals.Cat())).isEqualTo(2);
        assertThat(animals.ask((Animals.Animal) new Animals.Puppy())).isEqualTo(3);
        assertThat(animals.ask(new Animals.Dog() {})).isEqualTo(4);
    }
}
