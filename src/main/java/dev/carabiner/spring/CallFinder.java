package dev.carabiner.spring;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the calls in a method's bytecode, and where their arguments come from. It runs the code on
 * origins in place of values: a text for each slot of the stack and of the local variables. A value
 * that is computed, or that has two origins where branches meet, is {@link #UNKNOWN}.
 */
final class CallFinder {
    static final String UNKNOWN = "?";

    /** The methods that box or unbox an id, and so keep its origin. */
    private static final Pattern BOXING =
            Pattern.compile("java/lang/(Long\\.(valueOf|longValue)|Integer\\.(valueOf|intValue))");

    /**
     * A call, or the creation of a lambda or method reference.
     *
     * @param slots the origins of the receiver and the arguments, twice for a long or double. A lambda has only the captured ones
     */
    record Call(DirectMethodHandleDesc target, List<String> slots, boolean isLambda) {
        String slot(int index) {
            return index < slots.size() ? slots.get(index) : UNKNOWN;
        }
    }

    private record Frame(Map<Integer, String> locals, List<String> stack) {
        Frame meet(Frame other) {
            Map<Integer, String> common = new HashMap<>(locals);
            common.entrySet().retainAll(other.locals.entrySet());
            return new Frame(
                    common,
                    IntStream.range(0, Math.min(stack.size(), other.stack.size()))
                            .mapToObj(i -> stack.get(i).equals(other.stack.get(i)) ? stack.get(i) : UNKNOWN)
                            .toList());
        }
    }

    private final Map<Label, Frame> atLabels;
    private final Function<FieldInstruction, String> fields;
    private final List<Call> calls = new ArrayList<>();
    private Map<Integer, String> locals = new HashMap<>();
    private List<String> stack = new ArrayList<>();
    private boolean fallsThrough = true;

    private CallFinder(Map<Label, Frame> atLabels, Function<FieldInstruction, String> fields) {
        this.atLabels = atLabels;
        this.fields = fields;
    }

    /**
     * @param parameters the origins of the method's first local variables
     * @param fields gives the origin of a field that the code reads
     */
    static List<Call> callsIn(CodeModel code, List<String> parameters, Function<FieldInstruction, String> fields) {
        Map<Label, Frame> atLabels = new HashMap<>();
        while (true) { // A loop can change a variable after a call has used it.
            Map<Label, Frame> before = Map.copyOf(atLabels);
            CallFinder pass = new CallFinder(atLabels, fields);
            IntStream.range(0, parameters.size()).forEach(slot -> pass.locals.put(slot, parameters.get(slot)));
            code.forEach(pass::run);
            if (atLabels.equals(before)) {
                return pass.calls;
            }
        }
    }

    static int slots(ClassDesc type) {
        return TypeKind.from(type).slotSize();
    }

    private void run(CodeElement element) {
        switch (element) {
            case LabelTarget target -> arrive(target.label());
            case BranchInstruction branch -> branch(branch);
            case TableSwitchInstruction table -> choose(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> choose(lookup.cases(), lookup.defaultTarget());
            case ReturnInstruction _, ThrowInstruction _ -> fallsThrough = false;
            case LoadInstruction load -> push(locals.getOrDefault(load.slot(), UNKNOWN), load.typeKind());
            case StoreInstruction store ->
                locals.put(store.slot(), pop(store.typeKind().slotSize()).getFirst());
            case IncrementInstruction increment -> locals.remove(increment.slot());
            case FieldInstruction field -> access(field);
            case InvokeInstruction call -> invoke(call);
            case InvokeDynamicInstruction lambda -> capture(lambda);
            case StackInstruction shuffle -> shuffle(shuffle.opcode());
            case OperatorInstruction operator -> operate(operator);
            case ConstantInstruction constant -> compute(0, constant.typeKind().slotSize());
            case ConvertInstruction convert ->
                compute(convert.fromType().slotSize(), convert.toType().slotSize());
            case ArrayLoadInstruction load -> compute(2, load.typeKind().slotSize());
            case ArrayStoreInstruction store -> compute(2 + store.typeKind().slotSize(), 0);
            case NewObjectInstruction _ -> compute(0, 1);
            case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ -> compute(1, 1);
            case NewMultiArrayInstruction array -> compute(array.dimensions(), 1);
            case MonitorInstruction _ -> compute(1, 0);
            case TypeCheckInstruction check when check.opcode() == Opcode.INSTANCEOF -> compute(1, 1);
            default -> {} // A cast keeps its value, and the rest is no instruction.
        }
    }

    /** Nothing jumps to a catch block, so it keeps the variables of the code above it. */
    private void arrive(Label label) {
        if (!fallsThrough && !atLabels.containsKey(label)) {
            stack.clear();
        } else if (atLabels.containsKey(label)) {
            Frame frame = fallsThrough ? leadTo(label) : atLabels.get(label);
            locals = new HashMap<>(frame.locals());
            stack = new ArrayList<>(frame.stack());
        }
        fallsThrough = true;
    }

    @CanIgnoreReturnValue
    private Frame leadTo(Label label) {
        return atLabels.merge(label, new Frame(Map.copyOf(locals), List.copyOf(stack)), Frame::meet);
    }

    private void branch(BranchInstruction branch) {
        fallsThrough = branch.opcode() != Opcode.GOTO && branch.opcode() != Opcode.GOTO_W;
        if (fallsThrough) {
            compute(branch.opcode().name().contains("CMP") ? 2 : 1, 0);
        }
        leadTo(branch.target());
    }

    private void choose(List<SwitchCase> cases, Label otherwise) {
        compute(1, 0);
        cases.stream().map(SwitchCase::target).forEach(this::leadTo);
        leadTo(otherwise);
        fallsThrough = false;
    }

    private void access(FieldInstruction field) {
        int receiver = field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.PUTFIELD ? 1 : 0;
        if (field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.GETSTATIC) {
            compute(receiver, 0);
            push(fields.apply(field), TypeKind.from(field.typeSymbol()));
        } else {
            compute(receiver + slots(field.typeSymbol()), 0);
        }
    }

    private void invoke(InvokeInstruction call) {
        DirectMethodHandleDesc.Kind kind = switch (call.opcode()) {
            case INVOKESTATIC -> DirectMethodHandleDesc.Kind.STATIC;
            case INVOKESPECIAL -> DirectMethodHandleDesc.Kind.SPECIAL;
            default -> DirectMethodHandleDesc.Kind.VIRTUAL;
        };
        MethodTypeDesc type = call.typeSymbol();
        List<String> slots = pop(slots(type) + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1));
        if (!call.owner().asSymbol().isArray()) {
            calls.add(new Call(
                    MethodHandleDesc.ofMethod(
                            kind, call.owner().asSymbol(), call.name().stringValue(), type),
                    slots,
                    false));
        }
        boolean boxes = BOXING.matcher(call.owner().asInternalName() + "." + call.name())
                        .matches()
                && type.parameterList().stream().allMatch(ClassDesc::isPrimitive);
        push(boxes ? slots.getFirst() : UNKNOWN, TypeKind.from(type.returnType()));
    }

    private void capture(InvokeDynamicInstruction lambda) {
        List<String> captured = pop(slots(lambda.typeSymbol()));
        if (lambda.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                && lambda.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc body) {
            calls.add(new Call(body, captured, true));
        }
        compute(0, slots(lambda.typeSymbol().returnType()));
    }

    private void shuffle(Opcode opcode) {
        switch (opcode) {
            case POP -> compute(1, 0);
            case POP2 -> compute(2, 0);
            case SWAP -> stack.addAll(pop(2).reversed());
            case DUP -> duplicate(1, 0);
            case DUP_X1 -> duplicate(1, 1);
            case DUP_X2 -> duplicate(1, 2);
            case DUP2 -> duplicate(2, 0);
            case DUP2_X1 -> duplicate(2, 1);
            default -> duplicate(2, 2);
        }
    }

    private void duplicate(int count, int skipped) {
        List<String> top = pop(count);
        List<String> below = pop(skipped);
        List.of(top, below, top).forEach(stack::addAll);
    }

    private void operate(OperatorInstruction operator) {
        int size = operator.typeKind().slotSize();
        switch (operator.opcode()) {
            case ARRAYLENGTH, INEG, LNEG, FNEG, DNEG -> compute(size, size);
            case ISHL, ISHR, IUSHR, LSHL, LSHR, LUSHR -> compute(size + 1, size);
            case LCMP, FCMPL, FCMPG, DCMPL, DCMPG -> compute(2 * size, 1);
            default -> compute(2 * size, size);
        }
    }

    private void compute(int operandSlots, int resultSlots) {
        pop(operandSlots);
        stack.addAll(Collections.nCopies(resultSlots, UNKNOWN));
    }

    private void push(String origin, TypeKind kind) {
        stack.addAll(Collections.nCopies(kind.slotSize(), origin));
    }

    /** A catch block pops an exception that no instruction has pushed. */
    @CanIgnoreReturnValue
    private List<String> pop(int count) {
        List<String> top = new ArrayList<>();
        while (top.size() < count) {
            top.addFirst(stack.isEmpty() ? UNKNOWN : stack.removeLast());
        }
        return top;
    }

    private static int slots(MethodTypeDesc method) {
        return method.parameterList().stream().mapToInt(CallFinder::slots).sum();
    }
}
