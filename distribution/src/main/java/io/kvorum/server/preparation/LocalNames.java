package io.kvorum.server.preparation;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Takes out of a class what only debuggers read: the names of local variables, and Kotlin's map of inlined lines. The JVM keeps both in
 * memory, 3 MiB for a member. Stack traces keep their files and lines.
 */
final class LocalNames {
    private LocalNames() {}

    /** The class without them; unchanged if it is newer than ASM, or no class. */
    static byte[] removeFrom(byte[] classFile) {
        try {
            // A writer that is not given the reader begins an empty constant pool, so the names leave that too.
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(classFile).accept(new OfClass(writer), 0);
            return writer.toByteArray();
        } catch (IllegalArgumentException | IndexOutOfBoundsException unknownForm) {
            return classFile;
        }
    }

    private static final class OfClass extends ClassVisitor {
        OfClass(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitSource(String source, String debug) {
            super.visitSource(source, null);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, exceptions)) {
                @Override
                public void visitLocalVariable(
                        String local, String type, String generic, Label start, Label end, int slot) {}
            };
        }
    }
}
