package m;

record OneWay(int value) {}
