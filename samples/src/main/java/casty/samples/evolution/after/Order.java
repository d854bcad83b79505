package casty.samples.evolution.after;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Migrate;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import dev.casty.annotation.StateVersion;

/** The current version of an order, which migrates the state of the first. */
// region after
@Actor
@Durable
@StateVersion(2)
@StableName("shop.Order")
public final class Order {
    public record Describe() {}

    record Customer(String name) {}

    record Address(String city) {}

    Customer customer = new Customer("");
    Address address = new Address("");
    long total; // in cents
    boolean placed;

    record OldCustomer(String name, String city) {}

    record V1(OldCustomer customer, double total) {}

    record V2(Customer customer, Address address, long total) {}

    @Migrate(from = 1, sameMeaning = AddFee.class)
    static V2 splitCustomerAndUseCents(V1 old) {
        return new V2(
                new Customer(old.customer().name()), new Address(old.customer().city()), Math.round(old.total() * 100));
    }

    /** Still in euros, because the reminders of the first version contain it. */
    @StableName("shop.Order$AddFee")
    public record AddFee(double amount) {}

    public record AddFeeInCents(long cents) {}

    @On
    void addFee(AddFee fee) {
        total += Math.round(fee.amount() * 100);
    }

    @On
    void addFeeInCents(AddFeeInCents fee) {
        total += fee.cents();
    }

    @On
    String describe(Describe question) {
        return placed ? total + " cents from " + customer.name() + " in " + address.city() : "not placed";
    }
}
// endregion after
