package dev.casty.spi;

import dev.casty.codec.Codec;

/**
 * A set of message types with their codecs. It describes all of an actor's messages, the subset that a recipient
 * accepts, or the replies that the caller of an ask expects.
 *
 * @param messages the message classes and their reply types
 * @param codecs the codecs, indexed by the same numbers
 * @since 0.1.0
 */
public record Protocol(MessageSet messages, MessageCodecs codecs) {
    /** Creates a protocol with one message type that has no reply. */
    public static Protocol of(Class<?> type, String stableName, Codec<?> codec) {
        return new Protocol(MessageSet.builder().build(), MessageCodecs.NONE).and(type, stableName, codec);
    }

    /** Returns a copy with an additional message type that has no reply. */
    public Protocol and(Class<?> type, String stableName, Codec<?> codec) {
        var moreMessages = MessageSet.builder();
        var moreCodecs = MessageCodecs.builder();
        for (int number = 0; number < messages.size(); number++) {
            moreMessages.message(messages.classOf(number), messages.replyOf(number));
            moreCodecs.message(codecs.stableName(number), codecs.message(number), codecs.reply(number));
        }
        return new Protocol(
                moreMessages.message(type, void.class).build(),
                moreCodecs
                        .message(stableName, codec, MessageCodecs.ACKNOWLEDGEMENT)
                        .build());
    }
}
