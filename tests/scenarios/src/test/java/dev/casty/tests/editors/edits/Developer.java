package dev.casty.tests.editors.edits;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** Works on a generated application, and saves often: also between the files of one change, and in the middle of a file. */
public final class Developer {
    private final Layout layout;
    private final SplittableRandom random;
    private final Application app;
    private final Changes changes;
    private final Queue<Save> planned = new ArrayDeque<>();

    /** The files after the last of the planned saves. */
    private final Map<String, String> files;

    public Developer(long seed) {
        layout = Layout.of(seed);
        random = new SplittableRandom(seed).split();
        app = new Application(random.split(), layout);
        changes = new Changes(app);
        changes.begin();
        files = app.files();
        plan("create the application", true);
    }

    /** Returns the modules, each of which depends on those before it. */
    public List<String> modules() {
        return layout.modules();
    }

    /** The first call returns a whole application, which is correct. */
    public Save next() {
        while (planned.isEmpty()) {
            if (random.nextInt(5) > 0) {
                type(changes.applyAny());
            } else {
                Mistake.makeAny(app).ifPresent(this::makeAndCorrect);
            }
        }
        return planned.remove();
    }

    private void makeAndCorrect(Mistake mistake) {
        type(mistake.description());
        if (random.nextInt(3) == 0) {
            type(changes.applyAny());
        }
        mistake.correction().run();
        type("undo: " + mistake.description());
    }

    private void type(String description) {
        var target = app.files();
        var paths = new TreeSet<>(files.keySet());
        paths.addAll(target.keySet());
        var changed = new ArrayList<>(paths.stream()
                .filter(each -> !Objects.equals(files.get(each), target.get(each)))
                .toList());
        boolean savesEachFile = random.nextBoolean();
        while (!changed.isEmpty()) {
            var path = changed.remove(random.nextInt(changed.size()));
            var text = target.get(path);
            if (text != null && random.nextInt(12) == 0) {
                files.put(path, text.substring(0, random.nextInt(text.indexOf('{') + 1, text.lastIndexOf('}') + 1)));
                plan(description + ", halfway through " + path, false);
            }
            files.compute(path, (_, old) -> text);
            if (changed.isEmpty()) {
                plan(description, true);
            } else if (savesEachFile) {
                plan(description + ", up to " + path, true);
            }
        }
    }

    private void plan(String description, boolean parses) {
        planned.add(new Save(description, new TreeMap<>(files), parses));
    }
}
