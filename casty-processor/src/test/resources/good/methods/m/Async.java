package m;

record Async(int value) {}
