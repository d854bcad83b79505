package dev.casty.runtime.storage.file;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes journal receipts, catching whatever one throws (even an error) so that later ones are still completed. */
final class ReceiptNotifier {
    private ReceiptNotifier() {}

    /**
     * Completes a receipt.
     *
     * @param receipt the receipt, or null if the record has none
     * @param cause the reason why the entry was not written, or null if it is durable
     */
    static void complete(@Nullable Receipt receipt, @Nullable JournalException cause) {
        if (receipt == null) {
            return;
        }
        try {
            if (cause == null) {
                receipt.safe();
            } else {
                receipt.failed(cause);
            }
        } catch (RuntimeException | Error e) {
            log(e);
        }
    }

    private static void log(Throwable thrown) {
        try {
            Log.LOG.error(
                    "A journal receipt threw an exception; the journal and other receipts are not affected."
                            + " Report this as a bug in Casty",
                    thrown);
        } catch (RuntimeException | Error _) {
            // Logging failed too, probably for lack of memory.
        }
    }

    /** Defers initializing the logger until it is needed. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(ReceiptNotifier.class);
    }
}
