package dev.casty.codec;

import java.util.List;

/** A recursive type. */
record Tree(List<Tree> children) {
    static final Tree LEAF = new Tree(List.of());

    /** Returns a tree with the given number of levels. */
    static Tree deep(int levels) {
        var tree = LEAF;
        for (int level = 1; level < levels; level++) {
            tree = new Tree(List.of(tree));
        }
        return tree;
    }
}
