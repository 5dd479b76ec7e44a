package io.coordination.spring.internal.advice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Follows a bean's own reference through the bytecode of one method, and lists the calls that get it. One pass suffices, because compilers keep the operand stack of an expression the same on each path.
 */
final class ThisTracker extends MethodVisitor implements Opcodes {

    /**
     * A call of a method, a constructor or a lambda.
     *
     * @param slots the local variables of the called method that hold the bean
     */
    record Call(String owner, String name, String descriptor, boolean isVirtual, Set<Integer> slots) {

        String signature() {
            return name + descriptor;
        }
    }

    final List<Call> calls = new ArrayList<>();

    /** Stay the bean even if they are assigned: Kotlin does that when it resumes a suspending function. */
    private final Set<Integer> parameters;

    private final Set<Integer> variables = new HashSet<>();

    /** The fields of inner classes that hold the bean, as owner, dot and name. */
    private final Set<String> fields;

    private final Predicate<String> isInnerClass;
    private final Map<Label, List<Boolean>> stackAtLabel = new HashMap<>();

    /** Whether each slot holds the bean. Missing slots, as at the start of an exception handler, count as false. */
    private List<Boolean> stack = new ArrayList<>();

    ThisTracker(Set<Integer> parameters, Set<String> fields, Predicate<String> isInnerClass) {
        super(SpringAsmInfo.ASM_VERSION);
        this.parameters = parameters;
        this.fields = fields;
        this.isInnerClass = isInnerClass;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        switch (opcode) {
            case ALOAD -> stack.add(parameters.contains(variable) || variables.contains(variable));
            case ILOAD, FLOAD -> resize(1);
            case LLOAD, DLOAD -> resize(2);
            case LSTORE, DSTORE -> resize(-2);
            default -> {
                if (pop()) {
                    variables.add(variable);
                } else {
                    variables.remove(variable);
                }
            }
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        int size = Type.getType(descriptor).getSize();
        switch (opcode) {
            case GETSTATIC -> resize(size);
            case PUTSTATIC -> resize(-size);
            case GETFIELD -> {
                pop();
                stack.add(fields.contains(owner + "." + name));
                resize(size - 1);
            }
            default -> {
                // A field of the bean itself may be replaced by the proxy
                if (pop() && isInnerClass.test(owner)) {
                    fields.add(owner + "." + name);
                }
                resize(-size);
            }
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        int sizes = Type.getArgumentsAndReturnSizes(descriptor);
        Set<Integer> slots = popArguments((sizes >> 2) - (opcode == INVOKESTATIC ? 1 : 0));
        calls.add(new Call(owner, name, descriptor, opcode == INVOKEVIRTUAL || opcode == INVOKEINTERFACE, slots));
        resize(sizes & 3);
    }

    /** The values that a lambda or a method reference captures are the first arguments of its method. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        int sizes = Type.getArgumentsAndReturnSizes(descriptor);
        Set<Integer> slots = popArguments((sizes >> 2) - 1);
        if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && arguments[1] instanceof Handle method) {
            boolean isVirtual = method.getTag() == H_INVOKEVIRTUAL || method.getTag() == H_INVOKEINTERFACE;
            calls.add(new Call(method.getOwner(), method.getName(), method.getDesc(), isVirtual, slots));
        }
        resize(sizes & 3);
    }

    private Set<Integer> popArguments(int count) {
        Set<Integer> slots = new HashSet<>();
        for (int slot = count - 1; slot >= 0; slot--) {
            if (pop()) {
                slots.add(slot);
            }
        }
        return slots;
    }

    @Override
    public void visitInsn(int opcode) {
        switch (opcode) {
            case DUP, DUP_X1, DUP_X2 -> duplicate(1, opcode - DUP);
            case DUP2, DUP2_X1, DUP2_X2 -> duplicate(2, opcode - DUP2);
            case SWAP -> {
                duplicate(1, 1);
                pop();
            }
            case IRETURN, LRETURN, FRETURN, DRETURN, ARETURN, RETURN, ATHROW -> stack.clear();
            case LCONST_0, LCONST_1, DCONST_0, DCONST_1 -> resize(2);
            case ACONST_NULL, ICONST_M1, ICONST_0, ICONST_1, ICONST_2, ICONST_3, ICONST_4, ICONST_5 -> resize(1);
            case FCONST_0, FCONST_1, FCONST_2, I2L, I2D, F2L, F2D -> resize(1);
            case NOP, LALOAD, DALOAD, INEG, LNEG, FNEG, DNEG, I2F, L2D, F2I, D2L, I2B, I2C, I2S, ARRAYLENGTH -> {}
            case POP2, LADD, DADD, LSUB, DSUB, LMUL, DMUL, LDIV, DDIV, LREM, DREM, LAND, LOR, LXOR -> resize(-2);
            case IASTORE, FASTORE, AASTORE, BASTORE, CASTORE, SASTORE, LCMP, DCMPL, DCMPG -> resize(-3);
            case LASTORE, DASTORE -> resize(-4);
            default -> resize(-1);
        }
    }

    /** Copies the top slots, and inserts them below the given number of further slots. */
    private void duplicate(int count, int depth) {
        while (stack.size() < count + depth) {
            stack.add(0, false);
        }
        stack.addAll(stack.size() - count - depth, List.copyOf(stack.subList(stack.size() - count, stack.size())));
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        resize(opcode == NEWARRAY ? 0 : 1);
    }

    @Override
    public void visitLdcInsn(Object value) {
        resize(value instanceof Long || value instanceof Double ? 2 : 1);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == INSTANCEOF) {
            pop();
        }
        resize(opcode == NEW || opcode == INSTANCEOF ? 1 : 0);
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        resize(1 - dimensions);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        if (opcode != GOTO) {
            resize(opcode >= IF_ICMPEQ && opcode <= IF_ACMPNE ? -2 : -1);
        }
        stackAtLabel.put(label, List.copyOf(stack));
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label other, Label... labels) {
        visitLookupSwitchInsn(other, new int[0], labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label other, int[] keys, Label[] labels) {
        pop();
        stackAtLabel.put(other, List.copyOf(stack));
        Stream.of(labels).forEach(label -> stackAtLabel.put(label, List.copyOf(stack)));
    }

    @Override
    public void visitLabel(Label label) {
        stack = new ArrayList<>(stackAtLabel.getOrDefault(label, stack));
    }

    private boolean pop() {
        return !stack.isEmpty() && stack.removeLast();
    }

    /** Pops slots, or pushes slots that do not hold the bean. */
    private void resize(int change) {
        for (int i = 0; i < change; i++) {
            stack.add(false);
        }
        for (int i = 0; i > change; i--) {
            pop();
        }
    }
}
