package dev.casty.tests.money;

/** A way in which a handler or a step moves money. */
enum Transfer {
    DELIVERY("ctx.deliverTo($account).send($change);"),
    CALL("ctx.call($account, $change);"),
    ONCE_ASK("$account.once($id).ask($change);"),
    ONCE_TRANSACTION("ctx.system().transaction($account).once($id).run(tx -> $account.within(tx).ask($change));"),
    /** Takes an expired id for a failed payment. */
    ONCE_WITH_FALLBACK("try { $account.once($id).ask($change); } catch (NoReplyException e) {"
            + " ctx.deliverTo($account).send($change); }"),
    ASK("$account.ask($change);"),
    CAUGHT_ASK("try { $account.ask($change); } catch (RuntimeException ignored) {}"),
    SEND_BEFORE_READ("$account.send($change);\n$account.ask(new Account.GetBalance());"),
    TRANSACTION("ctx.system().transaction($account).run(tx -> $account.within(tx).ask($change));"),
    HELPER("HelperRef.of(ctx, $name).ask($change);"),
    CATCHING_HELPER("HelperRef.of(ctx, $name).ask(new Helper.Try($change));"),
    SENDING_HELPER("HelperRef.of(ctx, $name).ask(new Helper.Forward($change));"),
    PROVIDED_BANK("bank.pay($id, $name, $euros);"),
    /** Reaches the bank through a record's method, so that the step's signature shows no effect. */
    RECORD_BANK("new Payout($name, $euros).pay();"),
    /** Uses its own idempotency key, so that only the {@code @Provided} parameter declares the request. */
    BANK_WITHOUT_ID("bank.pay($name, $name, $euros);"),
    /** The durable receiver pays through the bank. */
    TELLER_CALL("ctx.call(TellerRef.of(ctx, $name), $change);"),
    TELLER_ASK("TellerRef.of(ctx, $name).once($id).ask($change);"),
    TELLER_DELIVERY("ctx.deliverTo(TellerRef.of(ctx, $name)).send($change);"),
    /** Like a teller, but the receiver refunds only a payment that it has recorded. */
    BOOKKEEPER_ASK("BookkeeperRef.of(ctx, $name).once($id).ask($change);"),
    /** The durable receiver has no service, but asks an actor that has one. */
    CASHIER_CALL("ctx.call(CashierRef.of(ctx, $name), $change);"),
    CASHIER_ASK("CashierRef.of(ctx, $name).once($id).ask($change);"),
    /** The durable receiver makes a {@code once} ask between two requests. */
    BROKER_CALL("ctx.call(BrokerRef.of(ctx, $name), $change);"),
    BROKER_ASK("BrokerRef.of(ctx, $name).once($id).ask($change);"),
    /** The same with a receiver that is not durable. */
    GATEWAY_CALL("ctx.call(GatewayRef.of(ctx, $name), $change);"),
    /** The same with a service behind an interface. */
    LEDGER("ledger.change($id, $name, $euros);"),
    SEND("$account.send($change);"),
    UNAWAITED_ASK("$account.askAsync($change);"),
    START_HOOK("ctx.actor(WorkerRef.spec($name, $change)).ask(new Worker.Receipt());");

    private final String template;

    Transfer(String template) {
        this.template = template;
    }

    /** Returns the statements. All arguments are Java expressions. */
    String code(String name, String euros, String reference, String id) {
        return template.replace("$account", "AccountRef.of(ctx, $name)")
                        .replace("$change", "new Account.Change($euros, " + reference + ")")
                        .replace("$name", name)
                        .replace("$euros", euros)
                        .replace("$id", id)
                + "\n";
    }

    boolean isCommittedWithSender() {
        return this == DELIVERY || this == CALL;
    }

    /** Returns whether the money is in the bank's books, and not in an account's. */
    boolean isBookedByBank() {
        return isExternal() || template.contains("Teller") || template.contains("Cashier") || this == BOOKKEEPER_ASK;
    }

    /** Returns whether a request precedes the change, and another one follows it. */
    boolean isBetweenRequests() {
        return this == BROKER_CALL || this == BROKER_ASK || this == GATEWAY_CALL || this == LEDGER;
    }

    boolean hasExpiringId() {
        return this == ONCE_ASK || this == ONCE_TRANSACTION || this == ONCE_WITH_FALLBACK;
    }

    boolean isExternal() {
        return this == PROVIDED_BANK || this == RECORD_BANK || this == BANK_WITHOUT_ID;
    }

    /** Returns whether the code discards a failure of the account, which loses money even if nothing is repeated. */
    boolean ignoresFailure() {
        return this == CAUGHT_ASK || this == SEND_BEFORE_READ || this == CATCHING_HELPER || this == SENDING_HELPER;
    }
}
