// Compares the exports of two versions of a TypeScript module. The compiler's own assignability does not serve:
// it rejects two copies of a class with private members, and a new member of an enum or a union.

import ts from "typescript";

/** Lists what each released module offers that its current version does not. A module is [name, released file, current file]. */
export function typeBreaks(modules: [string, string, string][]): string[] {
  const program = ts.createProgram(modules.flatMap(([, ...files]) => files), {
    strict: true, target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.Preserve,
  });
  const checker = program.getTypeChecker();
  const compared = new Map<ts.Type, Map<ts.Type, string[]>>();
  const variants = (type: ts.Type): ts.Type[] => (type.isUnion() ? type.types : [type]);
  const optional = (symbol?: ts.Symbol): boolean => !symbol || (symbol.flags & ts.SymbolFlags.Optional) !== 0;
  const foreign = (symbol?: ts.Symbol): boolean => symbol?.declarations?.[0]?.getSourceFile().fileName.includes("/node_modules/") ?? false;
  const hidden = ({ name, valueDeclaration }: ts.Symbol): boolean =>
    name.startsWith("#") || (!!valueDeclaration && (ts.getCombinedModifierFlags(valueDeclaration) & ts.ModifierFlags.Private) !== 0);
  const required = (signature: ts.Signature): number =>
    signature.parameters.map((p) => p.valueDeclaration as ts.ParameterDeclaration).filter((p) => p && !p.dotDotDotToken && !checker.isOptionalParameter(p)).length;
  const under = (path: string, breaks: string[]): string[] => breaks.map((text) => path + text);
  /** Passes if any alternative does. */
  const best = (alternatives: string[][]): string[] => alternatives.sort((a, b) => a.length - b.length)[0] ?? [" was removed"];

  function compare(old: ts.Type, now: ts.Type): string[] {
    const known = compared.get(old) ?? new Map<ts.Type, string[]>();
    if (!known.has(now)) {
      compared.set(old, known.set(now, [])); // ends the recursion of a type that contains itself
      known.set(now, variants(old).flatMap((one) => best(variants(now).map((other) => compareVariant(one, other)))).slice(0, 10));
    }
    return known.get(now)!;
  }

  function compareVariant(old: ts.Type, now: ts.Type): string[] {
    if (old === now || old.flags & ts.TypeFlags.Void || (old.flags & now.flags & ts.TypeFlags.Instantiable)) return [];
    if (now.flags & ts.TypeFlags.IndexedAccess) { // it depends on a new type parameter, and the released type must be among its results
      const results = checker.getBaseConstraintOfType(now);
      if (results && results !== now) return compare(old, results);
    }
    const changed = (): string[] => [` no longer has the type ${checker.typeToString(old)}`];
    if (old.isLiteral() && now.isLiteral()) return old.value === now.value ? [] : [` no longer has the value ${old.value}`];
    if (!(old.flags & ts.TypeFlags.StructuredType && now.flags & ts.TypeFlags.StructuredType)) return checker.isTypeAssignableTo(old, now) ? [] : changed();
    if ((old as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference && foreign(old.symbol)) { // such as Promise or Array
      if (old.symbol.name !== now.symbol?.name) return changed();
      const parameters = checker.getTypeArguments(now as ts.TypeReference);
      return checker.getTypeArguments(old as ts.TypeReference).flatMap((type, i) => compare(type, parameters[i]!));
    }
    return [
      ...old.getProperties().filter((p) => !hidden(p) && !foreign(p)).flatMap((p) => under(`.${p.name}`, compareSymbol(p, now.getProperty(p.name)))),
      ...[ts.SignatureKind.Call, ts.SignatureKind.Construct].flatMap((kind) =>
        checker.getSignaturesOfType(old, kind).flatMap((one) => best(checker.getSignaturesOfType(now, kind).map((other) => compareSignature(one, other))))),
    ];
  }

  function compareSignature(old: ts.Signature, now: ts.Signature): string[] {
    if (required(now) > required(old)) return [" requires more arguments"];
    return [
      ...old.parameters.flatMap((p, i) => under(`(${p.name})`, compareSymbol(p, now.parameters[i]))),
      ...under("()", compare(old.getReturnType(), now.getReturnType())),
    ];
  }

  function compareSymbol(old: ts.Symbol, now?: ts.Symbol): string[] {
    if (!now || hidden(now)) return [" was removed"];
    if (old.flags & ts.SymbolFlags.Alias) old = checker.getAliasedSymbol(old);
    if (now.flags & ts.SymbolFlags.Alias) now = checker.getAliasedSymbol(now);
    if (optional(old) && !optional(now)) return [" is no longer optional"];
    if (!(old.flags & ts.SymbolFlags.Value)) return compare(checker.getDeclaredTypeOfSymbol(old), checker.getDeclaredTypeOfSymbol(now));
    return now.flags & ts.SymbolFlags.Value ? compare(checker.getTypeOfSymbol(old), checker.getTypeOfSymbol(now)) : [" is no longer a value"];
  }

  const exported = (file: string): ts.Symbol[] => checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!);
  return modules.flatMap(([name, released, current]) =>
    exported(released).flatMap((old) => under(`${name}: ${old.name}`, compareSymbol(old, exported(current).find((now) => now.name === old.name)))));
}
