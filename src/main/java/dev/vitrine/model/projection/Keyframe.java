package dev.vitrine.model.projection;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/// A saved state of a fold. The fold can continue from it any number of times.
///
/// It is a deep copy, made with Java's serialization. So no fold needs code to copy itself, and
/// none can forget a field. Events and the parts of snapshots are immutable, so they are shared and
/// not copied.
public final class Keyframe<F extends Copyable> {
    private static final String JDK_LISTS = "java.util.ImmutableCollections$";

    /// The estimated size of a shared object, with its strings and lists.
    private static final int SHARED_BYTES = 100;

    /// The serialized fold, compressed.
    private final byte[] bytes;

    private final long copiedBytes;
    private final List<Object> shared;

    private Keyframe(byte[] bytes, long copiedBytes, List<Object> shared) {
        this.bytes = bytes;
        this.copiedBytes = copiedBytes;
        this.shared = shared;
    }

    /// The estimated memory use in bytes. Shared objects count, because the fold soon drops most of
    /// them.
    public long size() {
        return bytes.length + (long) SHARED_BYTES * shared.size();
    }

    /// The size of the copy before compression.
    public long copiedBytes() {
        return copiedBytes;
    }

    /// Copies a fold. No other thread may use the fold meanwhile.
    public static <F extends Copyable> Keyframe<F> of(F fold) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
            Writer writer =
                    new Writer(new BufferedOutputStream(new DeflaterOutputStream(bytes, deflater)));
            try (writer) {
                writer.writeObject(fold);
            }
            return new Keyframe<>(
                    bytes.toByteArray(), deflater.getBytesRead(), List.copyOf(writer.shared));
        } catch (IOException e) {
            throw new IllegalStateException("every part of a fold is State", e);
        }
    }

    /// A new copy of the saved fold.
    @SuppressWarnings("unchecked") // What was written is an F.
    public F restore() {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(bytes));
                Reader reader = new Reader(new BufferedInputStream(in), shared)) {
            return (F) reader.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("what was written here is read here", e);
        }
    }

    /// Replaces a shared object in the serialized bytes.
    private record Shared(int index) implements Serializable {}

    private static boolean isShared(Object part) {
        return part instanceof Event
                || (part instanceof Record
                        && !(part instanceof Copyable)
                        && !(part instanceof Shared))
                || part.getClass().getName().startsWith(JDK_LISTS);
    }

    private static final class Writer extends ObjectOutputStream {
        final List<Object> shared = new ArrayList<>();
        private final IdentityHashMap<Object, Shared> known = new IdentityHashMap<>();

        Writer(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object part) {
            if (!isShared(part)) {
                return part;
            }
            return known.computeIfAbsent(
                    part,
                    _ -> {
                        shared.add(part);
                        return new Shared(shared.size() - 1);
                    });
        }
    }

    private static final class Reader extends ObjectInputStream {
        private final List<Object> shared;

        Reader(InputStream in, List<Object> shared) throws IOException {
            super(in);
            this.shared = shared;
            enableResolveObject(true);
        }

        @Override
        protected Object resolveObject(Object part) {
            return part instanceof Shared(int index) ? shared.get(index) : part;
        }
    }
}
