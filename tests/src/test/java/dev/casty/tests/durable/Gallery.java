package dev.casty.tests.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Keeps one list in two fields with different element types. */
@Actor
@Durable
class Gallery {
    sealed interface Work permits Picture {}

    record Picture(String title) implements Work {}

    record Hang(Picture picture) {}

    record Lend(Picture picture, GalleryRef to) {}

    record Borrow(List<Picture> pictures) {}

    record Look() {}

    @SuppressWarnings("CASTY-0213")
    List<Picture> pictures = new ArrayList<>();

    List<? extends Work> works = List.of();

    @On
    void hang(Hang order) {
        works = pictures;
        pictures.add(order.picture());
    }

    @On
    void lend(Lend order) {
        pictures.add(order.picture());
        order.to().ask(new Borrow(pictures));
    }

    @On
    void borrow(Borrow loan) {
        pictures = loan.pictures();
    }

    @On
    String look(Look question) {
        return pictures + " " + works;
    }
}
