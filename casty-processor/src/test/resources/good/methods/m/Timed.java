package m;

record Timed(int value) {}
