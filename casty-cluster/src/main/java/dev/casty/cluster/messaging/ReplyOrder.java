package dev.casty.cluster.messaging;

/** Orders the reply to an actor behind this node's earlier messages to that actor. Thread-safe. */
public interface ReplyOrder {

    /** The header with which an ask names the actor that has made it.  */
    String CALLER = "casty-caller";

    /** Returns the cluster-wide name of a caller or a watcher, or an empty string if messages to it need no lookup. */
    String nameOf(Object receiver);

    /** Queues a task behind the messages that wait for the named actor. Returns false if there are none. */
    boolean delayReply(String receiver, Runnable reply);
}
