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
    RECORD_BANK("new Payout($name, $euros).pay();");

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

    boolean hasExpiringId() {
        return this == ONCE_ASK || this == ONCE_TRANSACTION || this == ONCE_WITH_FALLBACK;
    }

    boolean isExternal() {
        return this == PROVIDED_BANK || this == RECORD_BANK;
    }

    /** Returns whether the code discards a failure of the account, which loses money even if nothing is repeated. */
    boolean ignoresFailure() {
        return this == CAUGHT_ASK || this == SEND_BEFORE_READ || this == CATCHING_HELPER || this == SENDING_HELPER;
    }
}
