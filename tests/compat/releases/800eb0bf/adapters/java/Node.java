// SPDX-License-Identifier: GPL-3.0-or-later

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Elector's adapter for Java 17 and later. Put this file next to your algorithm, extend Node, and call {@link #run}.
 *
 * <pre>
 * javac Bully.java
 * elector-cli run --algorithm='exec:java Bully'
 * </pre>
 *
 * <p>The fields of your class are the node's state. A field named {@code disk} survives a crash. The method
 * {@code onVote(int sender)} or {@code onVote(int sender, Ballot ballot)} handles the message "VOTE". A static field in
 * capitals that is a double, an int or a {@link Range}, and is not final, is a parameter. System.out goes to the event
 * log. A step must depend only on the fields and the event: use no clock, random numbers or threads.
 *
 * <p>The method {@code clientRead(int read)} gets the reads of clients, and {@code clientWrite(int value)} gets their
 * writes, at any node. Either may return a boolean, where false forwards the operation to the leader. In a program with
 * one of these methods, an integer field named {@code value} is the node's x, and
 * {@code static final boolean LEADERLESS = true} says that nobody is elected.
 *
 * <p>With {@link #runStateful}, the nodes stay in this process, and their fields may hold anything.
 */
public abstract class Node {
    /** The value of {@link #leader} while a node follows nobody. */
    public static final int NONE = -1;

    /** Marks a timer of the failure detector, which never fires in a textbook exercise. */
    public static final Option ROUTINE = Option.ROUTINE;

    /** An option of {@link #after}. */
    public enum Option { ROUTINE }

    /** A time in seconds that Elector draws at random. */
    public record Range(double low, double high) { }

    /** A reference to a method of the node, like {@code this::ask}. */
    public interface Timer extends Runnable, Serializable { }

    // Node is initialized before its subclass, so even that class's static initializers cannot print into the pipe.
    private static final ByteArrayOutputStream OUTPUT = new ByteArrayOutputStream();
    private static Step step;

    static {
        System.setOut(new PrintStream(OUTPUT, true, StandardCharsets.UTF_8));
    }

    /** The id of this node. */
    public final int id = step.id;

    /** All ids, in ring order. */
    public final List<Integer> ring = step.ring;

    /** The ids of the other nodes, ascending. */
    public final List<Integer> peers = ring.stream().filter(other -> other != id).sorted().toList();

    /** The successor of this node in the ring. */
    public final int next = ring.get((ring.indexOf(id) + 1) % ring.size());

    /** The predecessor of this node in the ring. */
    public final int previous = ring.get((ring.indexOf(id) + ring.size() - 1) % ring.size());

    /**
     * False in the model checker, which sends no reads. A node can then leave out the state that only reads need. In a
     * stateful program, it is always true.
     */
    public final boolean getsReads = step.getsReads;

    /** Whom this node follows. Its own id means that it leads. */
    public int leader = NONE;

    /** Whether this node is drawn as a candidate. */
    public boolean candidate;

    /** Whether this node is drawn as a pre-candidate. */
    public boolean preCandidate;

    /** Sends a message without fields. */
    public final void send(int receiver, String name) {
        send(receiver, name, null);
    }

    /** Sends a message. Its fields are a record, another object, or a map with string keys. */
    public final void send(int receiver, String name, Object fields) {
        step.send(List.of(receiver), name, fields);
    }

    /** Sends a message without fields to all other nodes. */
    public final void broadcast(String name) {
        broadcast(name, null);
    }

    /** Sends a message to all other nodes. */
    public final void broadcast(String name, Object fields) {
        step.send(peers, name, fields);
    }

    /** Calls a method later. A second call restarts that method's timer. */
    public final void after(double seconds, Timer method, Option... options) {
        after(new Range(seconds, seconds), method, options);
    }

    /** Calls a method after a random time. */
    public final void after(Range seconds, Timer method, Option... options) {
        if (!(0 <= seconds.low() && seconds.low() <= seconds.high() && seconds.high() <= 3600)) {
            throw new Mistake("The time must be between 0 and 3600 seconds, the shorter first, not " + seconds + ".");
        }
        step.timers.add(object("name", step.program.timerName(this, method),
                "seconds", List.of(seconds.low(), seconds.high()), "routine", options.length > 0));
    }

    /** Stops a method's timer, if it runs. */
    public final void cancel(Timer method) {
        step.timers.add(object("name", step.program.timerName(this, method), "seconds", null));
    }

    // Pass nothing for the parameter "none" of the next four methods. With that parameter, a method of yours that has
    // the same name neither overrides one of them nor loses a call to it.

    /** Answers a read with a value. Any node may call this, in any step. Only the first response to a read counts. */
    public final void answerRead(int read, int value, Void... none) {
        if (value < 0) {
            throw new Mistake("A read returns 0 or the value of a write, not " + value + ".");
        }
        step.respondToRead("answerRead", read, object("value", value));
    }

    /** Answers a read with the last write among the first {@code index} entries of this node's log. */
    public final void answerReadFromLog(int read, int index, Void... none) {
        if (index < 0) {
            throw new Mistake("An index is a number of entries, not " + index + ".");
        }
        step.respondToRead("answerReadFromLog", read, object("index", index));
    }

    /** Tells the client that a read has failed. */
    public final void refuseRead(int read, Void... none) {
        step.respondToRead("refuseRead", read, object());
    }

    /** Tells the client that the write of a value has succeeded. Any node may call this, in any step. */
    public final void acceptWrite(int value, Void... none) {
        if (!step.program.answersWrites()) {
            throw new Mistake("`acceptWrite` needs a method `clientWrite(int value)`, which returns a boolean or "
                    + "nothing, and no method `clientWrite()`.");
        }
        if (value < 1) {
            throw new Mistake("A write is the value that `clientWrite` gets, not " + value + ".");
        }
        step.responses.add(object("write", value, "accept", true));
    }

    /**
     * Returns a number from which a stateful program can seed a generator, like {@code new Random(stepSeed())}. Elector
     * derives it from the seed of the run, and gives the node another one in later steps.
     */
    public final long stepSeed() {
        if (!step.program.isStateful) {
            throw new Mistake("`stepSeed` needs `runStateful`. Otherwise, pass a Range to `after`.");
        }
        step.usesSeed = true;
        return step.seed;
    }

    /** Answers Elector's requests until it closes the pipe. Call this from main(). */
    public static void run(Class<? extends Node> type) {
        serve(type, false);
    }

    /**
     * Like {@link #run}, but keeps the nodes in this process instead of copying their fields in every step. Only disk and
     * messages must then be plain data. The model checker needs all fields to be plain data, or a method
     * {@code fingerprint()} that returns plain data, which is equal only for equal states.
     */
    public static void runStateful(Class<? extends Node> type) {
        serve(type, true);
    }

    private static void serve(Class<? extends Node> type, boolean isStateful) {
        var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var replies = new PrintStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)), false,
                StandardCharsets.UTF_8);
        Map<Object, Instance> instances = new HashMap<>();
        Program program = null;
        try {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                Map<String, Object> request = asObject(new JsonReader(line).read());
                if (request.get("type").equals("open")) {
                    instances.put(request.get("instance"), new Instance(request));
                    continue;
                } else if (request.get("type").equals("close")) {
                    instances.remove(request.get("instance"));
                    continue;
                }
                Map<String, Object> reply;
                OUTPUT.reset();
                try {
                    program = program != null ? program : new Program(type, isStateful);
                    Instance instance = isStateful ? instances.get(request.get("instance")) : new Instance(request);
                    reply = request.get("type").equals("hello") ? program.describe() : program.answer(instance, request);
                } catch (ReflectiveOperationException | RuntimeException | StackOverflowError error) {
                    reply = object("error", explain(error));
                }
                if (OUTPUT.size() > 0) {
                    reply.put("log", OUTPUT.toString(StandardCharsets.UTF_8).replace('\0', ' ').lines().limit(100)
                            .map(text -> text.substring(0, Math.min(text.length(), 1000))).toList());
                }
                replies.print(toJson(reply) + "\n");
                if (!request.containsKey("replay") || !requests.ready()) {
                    replies.flush();
                }
            }
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    /** A mistake in the use of this API. Its message names the cure. */
    private static final class Mistake extends RuntimeException {
        private static final long serialVersionUID = 1;

        Mistake(String text) {
            super(text);
        }
    }

    private static Map<String, Object> explain(Throwable thrown) {
        Throwable error = thrown instanceof InvocationTargetException ? thrown.getCause() : thrown;
        Map<String, Object> result = object("text", error instanceof Mistake ? error.getMessage() : error.toString());
        String adapter = Node.class.getName();
        for (StackTraceElement frame : error.getStackTrace()) {
            boolean isAdapter = frame.getClassName().equals(adapter) || frame.getClassName().startsWith(adapter + "$");
            if (isAdapter && frame.getMethodName().equals("serve")) {
                break;
            }
            if (!isAdapter && frame.getModuleName() == null && frame.getLineNumber() > 0) {
                result.put("line", frame.getLineNumber());
                break;
            }
        }
        return result;
    }

    /** A node between a boot and a crash. Unless the program is stateful, it lasts for one step. */
    private static final class Instance {
        final Map<String, Object> opening;  // has the id, the ring, the disk and the parameters
        Node node;

        Instance(Map<String, Object> opening) {
            this.opening = opening;
        }
    }

    /** What reflection finds in the user's class. */
    private static final class Program {
        private static final int TIMERS_MAX = 60;
        private static final Map<String, String> EVENT_METHODS = Map.of(
                "start", "start", "recover", "recover", "election", "startElection",
                "write", "clientWrite", "transfer", "transferLeadership", "shutdown", "shutdown", "load", "loadLog");
        private static final Map<String, Integer> EVENT_ARGUMENTS = Map.of("transfer", 1, "load", 2);
        private static final Map<String, String> OPERATIONS = Map.of("clientRead", "read", "clientWrite", "write");
        private static final List<Class<?>> INTEGERS = List.of(int.class, long.class, Integer.class, Long.class);

        final boolean isStateful;
        final Constructor<? extends Node> constructor;
        final Map<String, Field> fields;
        final Map<String, Field> statics = new TreeMap<>();
        final Map<String, Method> handlers = new TreeMap<>();
        final Map<String, Method> timers = new TreeMap<>();
        final Map<String, Method> events = new TreeMap<>();
        final Map<String, Method> operations = new TreeMap<>();  // clientRead(int) and clientWrite(int), by event
        final Map<Field, Object> parameters = new LinkedHashMap<>();
        private final Map<Class<?>, String> timerNames = new HashMap<>();
        boolean hasTransientFields;

        Program(Class<? extends Node> type, boolean isStateful) throws ReflectiveOperationException {
            this.isStateful = isStateful;
            try {
                constructor = type.getDeclaredConstructor();
            } catch (NoSuchMethodException error) {
                throw new Mistake(type.getName() + " needs a constructor without parameters. id and peers are set.");
            }
            constructor.setAccessible(true);
            fields = fieldsOf(type);
            for (Class<?> owner = type; owner != Node.class; owner = owner.getSuperclass()) {
                for (Method method : owner.getDeclaredMethods()) {
                    addMethod(method);
                }
                for (Field field : owner.getDeclaredFields()) {
                    addStatic(field);
                    hasTransientFields |= Modifier.isTransient(field.getModifiers());
                }
            }
            if (events.containsKey("write")) {
                operations.remove("write");  // Beside clientWrite(), an overload is only a helper.
            }
            if (!events.containsKey("start") && !events.containsKey("election") && operations.isEmpty()) {
                throw new Mistake(type.getName() + " has no method start(). Add `void start()`, which runs at boot.");
            }
        }

        private void addMethod(Method method) {
            if (method.isSynthetic() || Modifier.isStatic(method.getModifiers())) {
                return;
            }
            method.setAccessible(true);
            String name = method.getName();
            Class<?>[] types = method.getParameterTypes();
            boolean takesId = types.length > 0 && (types[0] == int.class || types[0] == Integer.class);
            if (types.length == 0) {
                timers.putIfAbsent(name, method);
            } else if (takesId && types.length <= 2 && name.matches("on[\\p{Lu}_].*")) {
                handlers.putIfAbsent(messageKey(name.substring(2)), method);
            }
            EVENT_METHODS.forEach((event, wanted) -> {
                if (name.equals(wanted) && types.length == EVENT_ARGUMENTS.getOrDefault(event, 0)) {
                    events.putIfAbsent(event, method);
                }
            });
            boolean returnsBooleanOrNothing = List.of(boolean.class, void.class).contains(method.getReturnType());
            if (OPERATIONS.containsKey(name) && Arrays.asList(types).equals(List.of(int.class))
                    && returnsBooleanOrNothing) {
                operations.putIfAbsent(OPERATIONS.get(name), method);
            }
        }

        boolean answersWrites() {
            return operations.containsKey("write");
        }

        /** Returns whether some fields, those of the node or of its disk, include the node's x. */
        boolean hasValue(Map<String, Field> candidates) {
            Field value = candidates.get("value");
            return !operations.isEmpty() && value != null && INTEGERS.contains(value.getType());
        }

        Map<String, Field> diskFields() {
            return fields.containsKey("disk") ? fieldsOf(fields.get("disk").getType()) : Map.of();
        }

        private void addStatic(Field field) throws IllegalAccessException {
            if (field.isSynthetic() || !Modifier.isStatic(field.getModifiers())) {
                return;
            }
            field.setAccessible(true);
            statics.putIfAbsent(field.getName(), field);
            if (!Modifier.isFinal(field.getModifiers()) && field.getName().matches("[A-Z][A-Z0-9_]*")
                    && List.of(double.class, int.class, Range.class).contains(field.getType())) {
                Range range = toRange(field.get(null));
                if (range != null && 0 <= range.low() && range.low() <= range.high() && range.high() <= 3600) {
                    parameters.put(field, field.get(null));
                }
            }
        }

        private static Range toRange(Object value) {
            return value instanceof Number number
                    ? new Range(number.doubleValue(), number.doubleValue()) : (Range) value;
        }

        private static String parameterName(Field field) {
            return field.getName().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        private static String messageKey(String name) {
            return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
        }

        /** Returns "REQUEST_VOTE" for onRequestVote. */
        static String messageName(Method handler) {
            return handler.getName().replaceFirst("on_?", "").replaceAll("(?<=[\\p{Ll}\\d])(?=\\p{Lu})", "_")
                    .toUpperCase(Locale.ROOT);
        }

        Method findHandler(String name) {
            Method handler = handlers.get(messageKey(name));
            if (handler == null) {
                List<String> known = handlers.values().stream().map(Method::getName).toList();
                throw new Mistake("No handler for \"" + name + "\". The handlers are " + known
                        + "; a handler's first parameter is `int sender`.");
            }
            return handler;
        }

        /** A serializable method reference knows the name of its method. */
        String timerName(Node node, Timer timer) {
            return timerNames.computeIfAbsent(timer.getClass(), type -> {
                try {
                    Method describe = type.getDeclaredMethod("writeReplace");
                    describe.setAccessible(true);
                    var reference = (SerializedLambda) describe.invoke(timer);
                    if (timers.containsKey(reference.getImplMethodName()) && reference.getCapturedArgCount() == 1
                            && reference.getCapturedArg(0) == node) {
                        return reference.getImplMethodName();
                    }
                } catch (ReflectiveOperationException error) {
                    // It is an instance of a class, and is refused like a lambda.
                }
                throw new Mistake("A timer must be a method of this node, like `this::ask`, not a lambda. "
                        + "Keep the values that it needs in fields.");
            });
        }

        Map<String, Object> describe() throws IllegalAccessException {
            List<String> routine = new ArrayList<>();
            if (handlers.containsKey("heartbeat")) {
                routine.add(messageName(handlers.get("heartbeat")));
            }
            if (constant("ROUTINE_MESSAGES") instanceof String[] names) {
                Arrays.stream(names).map(name -> messageName(findHandler(name))).forEach(routine::add);
            }
            List<Object> described = new ArrayList<>();
            parameters.forEach((field, value) -> described.add(object("name", parameterName(field),
                    "value", List.of(toRange(value).low(), toRange(value).high()),
                    "range", value instanceof Range, "duration", !(value instanceof Integer))));
            Set<String> onDisk = diskFields().keySet();
            List<String> shows = new ArrayList<>();
            List<String> persists = new ArrayList<>();
            for (String name : List.of("term", "vote", "votes", "log")) {
                String field = name.equals("vote") ? "votedFor" : name;
                if (onDisk.contains(field) && !name.equals("votes")) {
                    persists.add(name);
                }
                if (persists.contains(name) || fields.containsKey(field)) {
                    shows.add(name);
                }
            }
            if (hasValue(fields)) {
                shows.add("value");
            } else if (hasValue(diskFields())) {
                shows.add("value");
                persists.add("value");
            }
            List<String> optionalEvents = new ArrayList<>(events.keySet());
            optionalEvents.removeAll(List.of("start", "recover", "load"));
            optionalEvents.addAll(operations.keySet());
            return object("type", "hello", "version", 1, "name", constructor.getDeclaringClass().getSimpleName(),
                    "based_on", constant("BASED_ON"), "stateful", isStateful,
                    "messages", handlers.values().stream().map(Program::messageName).toList(),
                    "routine_messages", routine,
                    "timers", timers.size() <= TIMERS_MAX ? timers.keySet() : null,
                    "events", optionalEvents, "answers_writes", answersWrites(),
                    "leaderless", !operations.isEmpty() && Boolean.TRUE.equals(constant("LEADERLESS")),
                    "loads", events.containsKey("load") ? List.of("log") : List.of(),
                    "shows", shows, "persists", persists, "parameters", described);
        }

        private Object constant(String name) throws IllegalAccessException {
            return statics.containsKey(name) ? statics.get(name).get(null) : null;
        }

        Map<String, Object> answer(Instance instance, Map<String, Object> request)
                throws ReflectiveOperationException {
            Map<String, Object> changed = asObject(instance.opening.getOrDefault("parameters", Map.of()));
            for (Map.Entry<Field, Object> parameter : parameters.entrySet()) {
                Field field = parameter.getKey();
                Object value = changed.get(parameterName(field));
                if (value instanceof List<?> pair) {
                    field.set(null, new Range(((Number) pair.get(0)).doubleValue(),
                            ((Number) pair.get(1)).doubleValue()));
                } else {
                    field.set(null, value != null ? Codec.decode(value, field.getType()) : parameter.getValue());
                }
            }

            Map<String, Object> before = snapshotStatics();
            step = new Step(this, instance.opening);
            Map<String, Object> reply = step.perform(instance, request);
            Map<String, Object> after = snapshotStatics();
            for (String name : statics.keySet()) {
                if (!toJson(before.get(name)).equals(toJson(after.get(name)))) {
                    return object("error", object("kind", "impure", "text", "Hidden state: this step changes the "
                            + "static field `" + name + "`, which all nodes share and no crash resets. "
                            + "Remove `static`."));
                }
            }
            return reply;
        }

        private Map<String, Object> snapshotStatics() throws ReflectiveOperationException {
            Map<String, Object> snapshot = new HashMap<>();
            for (Field field : statics.values()) {
                try {
                    snapshot.put(field.getName(), Codec.encode(field.get(null), 0));
                } catch (Mistake notPlain) {
                    // A logger or a comparator cannot be compared. Elector's repeated steps remain as a check.
                }
            }
            return snapshot;
        }
    }

    /** The surroundings and the effects of one step. */
    private static final class Step {
        private static final int RUNS_MAX = 500;

        final Program program;
        final int id;
        final List<Integer> ring;
        final boolean knowsOnlyNeighbors;
        final boolean getsReads;
        final List<Object> responses = new ArrayList<>();
        final List<Object> sends = new ArrayList<>();
        final List<Object> timers = new ArrayList<>();
        Node node;
        long seed;
        boolean usesSeed;

        Step(Program program, Map<String, Object> request) {
            this.program = program;
            id = ((Number) request.get("id")).intValue();
            ring = ((List<?>) request.get("ring")).stream().map(other -> ((Number) other).intValue()).toList();
            knowsOnlyNeighbors = Boolean.TRUE.equals(request.get("neighbors_only"));
            getsReads = !Boolean.TRUE.equals(request.get("omits_reads"));
        }

        boolean isId(int number) {
            return knowsOnlyNeighbors ? number >= 0 : ring.contains(number);
        }

        void send(List<Integer> receivers, String name, Object fields) {
            Method handler = program.findHandler(name);
            Class<?> wanted = handler.getParameterCount() > 1 ? handler.getParameterTypes()[1] : null;
            if (fields instanceof Number || fields instanceof String || fields instanceof Boolean
                    || fields instanceof Collection || fields instanceof Enum
                    || fields != null && fields.getClass().isArray()) {
                throw new Mistake("The fields of a message have names. "
                        + "Use a record, like `record Ballot(int term) { }`.");
            }
            if (wanted == null ? fields != null : !wanted.isInstance(fields)) {
                throw new Mistake("`" + handler.getName() + "` takes "
                        + (wanted == null ? "no fields" : "a " + wanted.getSimpleName()) + ", but this message has "
                        + (fields == null ? "no fields" : "a " + fields.getClass().getSimpleName()) + ".");
            }
            Object encoded = fields == null ? Map.of() : Codec.encodeMessage(fields, wanted);
            for (int receiver : receivers) {
                if (!isId(receiver)) {
                    throw new Mistake("There is no node " + receiver + ". The ids are " + ring + ".");
                }
                sends.add(object("to", receiver, "name", Program.messageName(handler), "fields", encoded));
            }
        }

        void respondToRead(String caller, int read, Map<String, Object> response) {
            if (!program.operations.containsKey("read")) {
                throw new Mistake("`" + caller + "` needs a method `clientRead(int read)`, which returns a boolean or "
                        + "nothing.");
            }
            if (read < 1) {
                throw new Mistake("A read is the number that `clientRead` gets, not " + read + ".");
            }
            response.put("read", read);
            responses.add(response);
        }

        private void restore(Map<String, Object> opening) throws ReflectiveOperationException {
            node = program.constructor.newInstance();
            if (opening.get("state") != null) {
                // The constructor runs for every step, but counts only before the first event.
                sends.clear();
                timers.clear();
                responses.clear();
                OUTPUT.reset();
                Codec.decodeFields(node, asObject(opening.get("state")));
            }
            if (opening.get("disk") != null) {
                Codec.decodeFields(node, object("disk", opening.get("disk")));
            }
        }

        /** Encodes the fields of the node. A stateful program may have some that are not plain data. */
        private Map<String, Object> encodeNode() throws ReflectiveOperationException {
            Map<String, Object> state = new TreeMap<>();
            for (Field field : program.fields.values()) {
                try {
                    state.put(field.getName(), Codec.encode(field.get(node), 0));
                } catch (Mistake error) {
                    if (!program.isStateful || field.getName().equals("disk")) {
                        throw new Mistake("`" + field.getName() + "` cannot be kept: " + error.getMessage());
                    }
                }
            }
            return state;
        }

        private Object makeFingerprint(Map<String, Object> state) throws ReflectiveOperationException {
            Method own = program.timers.get("fingerprint");
            if (own != null) {
                return Arrays.asList(node.leader, node.candidate, node.preCandidate, Codec.encode(own.invoke(node), 0));
            }
            boolean isComplete = program.fields.keySet().stream()
                    .allMatch(name -> name.equals("disk") || state.containsKey(name));
            return isComplete && !program.hasTransientFields ? state : null;
        }

        Map<String, Object> perform(Instance instance, Map<String, Object> request)
                throws ReflectiveOperationException {
            boolean isLoad = asObject(request.get("event")).get("kind").equals("load");
            seed = (Long) request.getOrDefault("seed", 0L);
            node = instance.node;
            if (node == null) {
                restore(instance.opening);
            }
            instance.node = isLoad ? null : node;
            boolean accepts = dispatch(asObject(request.get("event")));
            if (request.containsKey("replay") && !isLoad) {
                return object();
            }

            if (node.leader != NONE && !isId(node.leader)) {
                throw new Mistake("`leader` must be the id of a node or NONE, not " + node.leader + ".");
            }
            Map<String, Object> state = encodeNode();
            Object disk = state.remove("disk");
            Map<String, Object> reply = object("state", state, "disk", disk,
                    "leader", node.leader == NONE ? null : node.leader,
                    "candidate", node.preCandidate ? "pre" : node.candidate, "send", sends, "timers", timers);
            if (accepts) {
                reply.put("accept", true);
            }
            if (!responses.isEmpty()) {
                reply.put("responses", responses);
            }
            addShownValues(reply, state, disk instanceof Map ? asObject(disk) : Map.of());
            if (isLoad) {
                reply.put("state", null);  // The node has not booted, so it keeps only its disk.
                instance.opening.put("disk", disk);
            }
            if (program.isStateful) {
                reply.remove("state");
                reply.put("fingerprint", isLoad ? null : makeFingerprint(state));
                reply.put("seed_used", usesSeed);
            }
            return reply;
        }

        /** Returns whether the event is a write that clientWrite() accepts at once. */
        private boolean dispatch(Map<String, Object> event) throws ReflectiveOperationException {
            String kind = (String) event.get("kind");
            if (program.operations.containsKey(kind)) {
                int number = ((Number) event.get(kind.equals("read") ? "read" : "value")).intValue();
                if (Boolean.FALSE.equals(program.operations.get(kind).invoke(node, number))) {
                    responses.add(object(kind, number, "forward", true));
                }
            } else if (kind.equals("message")) {
                Method handler = program.findHandler((String) event.get("name"));
                int sender = ((Number) event.get("from")).intValue();
                if (handler.getParameterCount() == 1) {
                    handler.invoke(node, sender);
                } else {
                    Type type = handler.getGenericParameterTypes()[1];
                    handler.invoke(node, sender, Codec.decodeMessage(asObject(event.get("fields")), type));
                }
            } else if (kind.equals("timer")) {
                program.timers.get((String) event.get("name")).invoke(node);
            } else if (kind.equals("load")) {
                List<Integer> terms = new ArrayList<>();
                for (int[] run : (int[][]) Codec.decode(event.get("log_terms"), int[][].class)) {
                    terms.addAll(Collections.nCopies(run[1], run[0]));
                }
                program.events.get(kind).invoke(node, ((Number) event.get("term")).intValue(), terms);
            } else if (kind.equals("transfer")) {
                program.events.get(kind).invoke(node, ((Number) event.get("to")).intValue());
            } else {
                Method method = program.events.get(kind.equals("recover") && !program.events.containsKey(kind)
                        ? "start" : kind);
                return method != null && Boolean.TRUE.equals(method.invoke(node)) && kind.equals("write");
            }
            return false;
        }

        private static boolean isCount(Object value) {
            return value instanceof Long number && number >= 0;
        }

        /** An entry is a term, or an object with a field named term. Returns -1 for anything else. */
        private static long termOf(Object entry) {
            Object term = entry instanceof Map<?, ?> fields ? fields.get("term") : entry;
            return isCount(term) ? (Long) term : -1;
        }

        private static void addLog(Map<String, Object> reply, List<Long> terms) {
            long lastTerm = terms.isEmpty() ? 0 : terms.get(terms.size() - 1);
            if (lastTerm < 0) {
                return;
            }
            reply.put("log_length", terms.size());
            reply.put("log_term", lastTerm);
            List<Object> runs = new ArrayList<>();
            for (int start = 0, end = 1; end <= terms.size(); end++) {
                if (end == terms.size() || !terms.get(end).equals(terms.get(start))) {
                    runs.add(List.of(terms.get(start), end - start));
                    start = end;
                }
            }
            if (!terms.contains(-1L) && runs.size() <= RUNS_MAX) {
                reply.put("log_terms", runs);
            }
        }

        private void addShownValues(Map<String, Object> reply, Map<String, Object> state, Map<String, Object> disk) {
            Object term = state.getOrDefault("term", disk.get("term"));
            if (isCount(term)) {
                reply.put("term", term);
            }
            if (Codec.untag(state.getOrDefault("votedFor", disk.get("votedFor"))) instanceof Long vote
                    && isId(vote.intValue())) {
                reply.put("vote", vote);
            }
            if (Codec.untag(state.getOrDefault("log", disk.get("log"))) instanceof List<?> log) {
                addLog(reply, log.stream().map(Step::termOf).toList());
            }
            if (node.leader == id && Codec.untag(state.get("nextIndex")) instanceof List<?> pairs) {
                Map<String, Object> indexes = new TreeMap<>();
                for (Object item : pairs) {
                    if (item instanceof List<?> pair && pair.size() == 2 && pair.get(0) instanceof Long peer
                            && isId(peer.intValue()) && isCount(pair.get(1))) {
                        indexes.put(peer.toString(), pair.get(1));
                    }
                }
                reply.put("next_index", indexes);
            }
            Object value = program.hasValue(program.fields) ? state.get("value") : disk.get("value");
            if (!program.operations.isEmpty() && isCount(value)) {
                reply.put("value", value);
            }
            if (isCount(state.get("commitIndex"))) {
                reply.put("commit", state.get("commitIndex"));
            }
            if (Codec.untag(state.get("votes")) instanceof List<?> votes) {
                reply.put("votes", votes.size());
            } else if (isCount(state.get("votes"))) {
                reply.put("votes", state.get("votes"));
            }
        }
    }

    /** Returns the fields that are state: those that are not static, transient or provided by Node. */
    private static Map<String, Field> fieldsOf(Class<?> type) {
        Map<String, Field> fields = new TreeMap<>();
        for (Class<?> owner = type; owner != null && !owner.getModule().isNamed(); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                int excluded = Modifier.STATIC | Modifier.TRANSIENT | (owner == Node.class ? Modifier.FINAL : 0);
                if ((field.getModifiers() & excluded) == 0 && !field.isSynthetic()) {
                    field.setAccessible(true);
                    if (fields.put(field.getName(), field) != null) {
                        throw new Mistake("The field `" + field.getName() + "` is already declared in "
                                + owner.getSimpleName() + ". Remove or rename the second one.");
                    }
                }
            }
        }
        return fields;
    }

    /**
     * Converts values to JSON values and back. An array or an ArrayList is a JSON array. Other collections name their
     * class, as in {"$TreeSet": [1, 2]}, and objects name theirs under "$class".
     */
    private static final class Codec {
        private static final int DEPTH_MAX = 30;

        static Object encodeMessage(Object fields, Class<?> declared) {
            try {
                if (!(fields instanceof Map<?, ?> map)) {
                    Map<String, Object> encoded = asObject(encode(fields, 0));
                    encoded.remove("$class", declared.getName());
                    return encoded;
                }
                Map<String, Object> encoded = new TreeMap<>();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    encoded.put(String.valueOf(entry.getKey()), encode(entry.getValue(), 0));
                }
                return encoded;
            } catch (ReflectiveOperationException error) {
                throw new IllegalStateException(error);
            }
        }

        static Object decodeMessage(Map<String, Object> fields, Type type) throws ReflectiveOperationException {
            if (!Map.class.isAssignableFrom(erase(type))) {
                return decodeObject(fields, erase(type));
            }
            Map<String, Object> decoded = erase(type).isAssignableFrom(TreeMap.class)
                    ? new TreeMap<>() : new HashMap<>();
            for (Map.Entry<String, Object> entry : fields.entrySet()) {
                decoded.put(entry.getKey(), decode(entry.getValue(), typeArgument(type, 1)));
            }
            return decoded;
        }

        static Map<String, Object> encodeFields(Object owner, int depth) throws ReflectiveOperationException {
            Map<String, Object> encoded = new TreeMap<>();
            for (Field field : fieldsOf(owner.getClass()).values()) {
                encoded.put(field.getName(), encode(field.get(owner), depth));
            }
            return encoded;
        }

        static void decodeFields(Object owner, Map<String, Object> encoded) throws ReflectiveOperationException {
            for (Field field : fieldsOf(owner.getClass()).values()) {
                if (encoded.containsKey(field.getName())) {
                    field.set(owner, decode(encoded.get(field.getName()), field.getGenericType()));
                }
            }
        }

        static Object encode(Object value, int depth) throws ReflectiveOperationException {
            if (value == null || value instanceof Boolean || value instanceof String) {
                return value;
            } else if (value instanceof Integer || value instanceof Long || value instanceof Short
                    || value instanceof Byte) {
                long number = ((Number) value).longValue();
                return number == Long.MIN_VALUE ? object("$long", value.toString()) : (Object) number;
            } else if (value instanceof Double || value instanceof Float) {
                double number = ((Number) value).doubleValue();
                return Double.isFinite(number) ? (Object) number : object("$double", value.toString());
            } else if (value instanceof Character character) {
                return object("$char", (long) character);
            } else if (value instanceof Enum<?> constant) {
                return object("$enum", constant.getDeclaringClass().getName() + "." + constant.name());
            } else if (depth > DEPTH_MAX) {
                throw new Mistake("it refers to itself, or is nested too deeply.");
            } else if (value instanceof Optional<?> optional) {
                return object("$Optional", encode(optional.orElse(null), depth + 1));
            } else if (value.getClass().isArray()) {
                List<Object> items = new ArrayList<>();
                for (int i = 0; i < Array.getLength(value); i++) {
                    items.add(encode(Array.get(value, i), depth + 1));
                }
                return items;
            } else if (value instanceof Collection || value instanceof Map) {
                return encodeCollection(value, depth + 1);
            } else if (value instanceof Node || value.getClass().getModule().isNamed() || value.getClass().isHidden()) {
                throw new Mistake((value.getClass().isHidden() ? "a lambda" : value.getClass().getName())
                        + " is not plain data. Use numbers, booleans, strings, enums, arrays, collections, maps, "
                        + "records and your own classes, or call `runStateful`.");
            }
            Map<String, Object> encoded = encodeFields(value, depth + 1);
            encoded.put("$class", value.getClass().getName());
            return encoded;
        }

        private static Object encodeCollection(Object value, int depth) throws ReflectiveOperationException {
            if (value instanceof SortedSet<?> set && set.comparator() != null
                    || value instanceof SortedMap<?, ?> map && map.comparator() != null
                    || value instanceof PriorityQueue<?> queue && queue.comparator() != null) {
                throw new Mistake("a comparator is not plain data. Use the natural order, or sort where you need it.");
            }
            List<Object> items = new ArrayList<>();
            if (value instanceof Map<?, ?> map) {
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    items.add(Arrays.asList(encode(entry.getKey(), depth), encode(entry.getValue(), depth)));
                }
            } else {
                for (Object item : (Collection<?>) value) {
                    items.add(encode(item, depth));
                }
            }

            Class<?> type = value.getClass();
            String name = value instanceof Map ? "HashMap" : value instanceof Set ? "HashSet" : "ArrayList";
            if (value instanceof EnumSet) {
                name = "TreeSet";
            } else if (value instanceof EnumMap) {
                name = "TreeMap";
            } else if (type.getPackageName().startsWith("java.util") && Modifier.isPublic(type.getModifiers())) {
                name = type.getName().substring("java.util.".length());
            }
            boolean isOrdered = value instanceof LinkedHashSet || value instanceof LinkedHashMap;
            if ((value instanceof Set || value instanceof Map) && !isOrdered) {
                items.sort(Comparator.comparing(Node::toJson));
            }
            return name.equals("ArrayList") ? items : object("$" + name, items);
        }

        static Object untag(Object encoded) {
            return encoded instanceof Map<?, ?> map && map.size() == 1 ? map.values().iterator().next() : encoded;
        }

        static Object decode(Object encoded, Type type) throws ReflectiveOperationException {
            if (encoded instanceof Number number) {
                return convert(number, erase(type));
            } else if (encoded instanceof List<?> items) {
                return erase(type).isArray() ? decodeArray(items, type) : decodeCollection("ArrayList", items, type);
            } else if (!(encoded instanceof Map)) {
                return encoded;
            }
            Map<String, Object> members = asObject(encoded);
            if (members.containsKey("$class")) {
                return decodeObject(members, erase(type));
            }
            String tag = members.keySet().iterator().next();
            Object content = members.get(tag);
            switch (tag) {
                case "$long":
                    return Long.parseLong((String) content);
                case "$double":
                    return convert(Double.parseDouble((String) content), erase(type));
                case "$char":
                    return (char) ((Number) content).intValue();
                case "$Optional":
                    return Optional.ofNullable(decode(content, typeArgument(type, 0)));
                case "$enum":
                    String name = (String) content;
                    Field constant = load(name.substring(0, name.lastIndexOf('.')))
                            .getField(name.substring(name.lastIndexOf('.') + 1));
                    constant.setAccessible(true);
                    return constant.get(null);
                default:
                    return decodeCollection(tag.substring(1), (List<?>) content, type);
            }
        }

        private static Object convert(Number number, Class<?> type) {
            if (type == long.class || type == Long.class) {
                return number.longValue();
            } else if (type == double.class || type == Double.class) {
                return number.doubleValue();
            } else if (type == float.class || type == Float.class) {
                return number.floatValue();
            } else if (type == short.class || type == Short.class) {
                return number.shortValue();
            } else if (type == byte.class || type == Byte.class) {
                return number.byteValue();
            } else if (type == int.class || number instanceof Long && number.longValue() == number.intValue()) {
                return number.intValue();
            }
            return number;
        }

        private static Object decodeArray(List<?> items, Type type) throws ReflectiveOperationException {
            Type element = type instanceof GenericArrayType array ? array.getGenericComponentType()
                    : erase(type).getComponentType();
            Object result = Array.newInstance(erase(element), items.size());
            for (int i = 0; i < items.size(); i++) {
                Array.set(result, i, decode(items.get(i), element));
            }
            return result;
        }

        @SuppressWarnings({"unchecked", "rawtypes"})
        private static Object decodeCollection(String name, List<?> items, Type type)
                throws ReflectiveOperationException {
            Object result = erase(type) == EnumSet.class ? EnumSet.noneOf((Class) erase(typeArgument(type, 0)))
                    : erase(type) == EnumMap.class ? new EnumMap(erase(typeArgument(type, 0)))
                    : Class.forName("java.util." + name).getConstructor().newInstance();
            for (Object item : items) {
                if (result instanceof Map map) {
                    List<?> pair = (List<?>) item;
                    map.put(decode(pair.get(0), typeArgument(type, 0)), decode(pair.get(1), typeArgument(type, 1)));
                } else {
                    ((Collection) result).add(decode(item, typeArgument(type, 0)));
                }
            }
            return result;
        }

        private static Object decodeObject(Map<String, Object> members, Class<?> declared)
                throws ReflectiveOperationException {
            Class<?> type = members.containsKey("$class") ? load((String) members.get("$class")) : declared;
            if (type.isRecord()) {
                RecordComponent[] components = type.getRecordComponents();
                Object[] values = new Object[components.length];
                for (int i = 0; i < components.length; i++) {
                    values[i] = decode(members.get(components[i].getName()), components[i].getGenericType());
                }
                Constructor<?> constructor = type.getDeclaredConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return constructor.newInstance(values);
            }

            // The class need not have a constructor without parameters, so none is called.
            Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
            unsafe.setAccessible(true);
            Object result = unsafe.getType().getMethod("allocateInstance", Class.class).invoke(unsafe.get(null), type);
            for (Field outer : type.getDeclaredFields()) {
                if (outer.isSynthetic() && outer.getType().isInstance(step.node)) {
                    outer.setAccessible(true);
                    outer.set(result, step.node);
                }
            }
            decodeFields(result, members);
            return result;
        }

        private static Class<?> load(String name) throws ClassNotFoundException {
            return Class.forName(name, true, step.program.constructor.getDeclaringClass().getClassLoader());
        }

        private static Class<?> erase(Type type) {
            if (type instanceof ParameterizedType generic) {
                return erase(generic.getRawType());
            } else if (type instanceof GenericArrayType array) {
                return erase(array.getGenericComponentType()).arrayType();
            }
            return type instanceof Class<?> plain ? plain : Object.class;
        }

        private static Type typeArgument(Type type, int index) {
            return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
        }
    }

    private static Map<String, Object> object(Object... namesAndValues) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            members.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return members;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> asObject(Object value) {
        return (Map<String, Object>) value;
    }

    private static String toJson(Object value) {
        return appendJson(new StringBuilder(), value).toString();
    }

    private static StringBuilder appendJson(StringBuilder json, Object value) {
        String separator = "";
        if (value instanceof Map<?, ?> members) {
            json.append('{');
            for (Map.Entry<?, ?> member : members.entrySet()) {
                appendJson(appendJson(json.append(separator), member.getKey()).append(':'), member.getValue());
                separator = ",";
            }
            return json.append('}');
        } else if (value instanceof Collection<?> items) {
            json.append('[');
            for (Object item : items) {
                appendJson(json.append(separator), item);
                separator = ",";
            }
            return json.append(']');
        } else if (value instanceof String text) {
            json.append('"');
            for (char c : text.toCharArray()) {
                json.append(c < ' ' || c == '"' || c == '\\' ? String.format("\\u%04x", (int) c) : c);
            }
            return json.append('"');
        }
        return json.append(value);
    }

    /** Reads the JSON that Elector writes, and so does not look for errors. */
    private static final class JsonReader {
        private final String text;
        private int position;

        JsonReader(String text) {
            this.text = text;
        }

        /** Skips spaces and separators, and returns the next character without consuming it. */
        private char peek() {
            while (" \t\r,:".indexOf(text.charAt(position)) >= 0) {
                position++;
            }
            return text.charAt(position);
        }

        private boolean accept(char wanted) {
            boolean isNext = peek() == wanted;
            position += isNext ? 1 : 0;
            return isNext;
        }

        Object read() {
            if (accept('{')) {
                Map<String, Object> members = new LinkedHashMap<>();
                while (!accept('}')) {
                    members.put((String) read(), read());
                }
                return members;
            } else if (accept('[')) {
                List<Object> items = new ArrayList<>();
                while (!accept(']')) {
                    items.add(read());
                }
                return items;
            }
            return accept('"') ? readString() : readWord();
        }

        private String readString() {
            StringBuilder result = new StringBuilder();
            for (char c = text.charAt(position++); c != '"'; c = text.charAt(position++)) {
                if (c != '\\') {
                    result.append(c);
                } else if (text.charAt(position) == 'u') {
                    result.append((char) Integer.parseInt(text, position + 1, position + 5, 16));
                    position += 5;
                } else {
                    result.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(text.charAt(position++))));
                }
            }
            return result.toString();
        }

        private Object readWord() {
            int start = position;
            while (",]} ".indexOf(text.charAt(position)) < 0) {
                position++;
            }
            String word = text.substring(start, position);
            if (word.equals("null")) {
                return null;
            } else if (word.equals("true") || word.equals("false")) {
                return Boolean.valueOf(word);
            } else if (word.contains(".") || word.contains("e") || word.contains("E")) {
                return Double.valueOf(word);
            }
            return Long.valueOf(word);
        }
    }
}
