package dev.casty.cluster.messaging;

import dev.casty.cluster.link.ItemKind;

/** How the sender of a message has determined its receiver. */
public enum Addressing {
    /** The sender has located the actor, or has been given its address. */
    LOCATED(ItemKind.TELL, ItemKind.ASK),
    /** The sender knows only the shard's owner, which has to check that the name belongs to a keyed actor. */
    BY_KEY(ItemKind.KEYED_TELL, ItemKind.KEYED_ASK);

    final int tellKind;
    final int askKind;

    Addressing(int tellKind, int askKind) {
        this.tellKind = tellKind;
        this.askKind = askKind;
    }
}
