/** A booking with compensation, and a transfer that waits for an approval. */
package casty.samples.sagas;
