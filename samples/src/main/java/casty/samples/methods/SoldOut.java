package casty.samples.methods;

/** A notice for every actor that offers or holds the article. */
record SoldOut(String article) {}
