// Compares a released type with its successor, and lists what a program that uses the released one would miss. The compiler's own test of
// assignability does not fit: it refuses a new member of a union, and two copies of a class with private fields, but accepts a narrowed
// parameter of a method.
//
// `flow` says who creates a value: `'out'` for paxakos, `'in'` for the program, and `'any'` if that is not known. Removing or narrowing is
// a break if the manual shows the name. Adding is a break only if the program must now supply more, or receives a new kind of value.
import ts from 'oldest-typescript';

const { ModifierFlags, ObjectFlags, SignatureKind, SymbolFlags, TypeFlags } = ts;
const opposite = { in: 'out', out: 'in', any: 'any' };

/** Programs pass these objects on, but only paxakos creates them. So they may gain members, as classes may. */
const handles = new Set(['ClientCoordination', 'DecorationHost', 'DriveContext', 'NodeBuilder', 'PaxakosNode']);

/** Two generic types of different names can unfold forever. */
const depthMax = 60;

const has = (type, flags) => (type.flags & flags) !== 0;
const hasObjectFlags = (type, flags) => has(type, TypeFlags.Object) && (type.objectFlags & flags) !== 0;
const alternativesOf = (type) => (type.isUnion() ? type.types : has(type, TypeFlags.Never) ? [] : [type]);
const partsOf = (type) => (type.isIntersection() ? type.types : [type]);
const isOptional = (symbol) => (symbol.flags & SymbolFlags.Optional) !== 0;
const hasModifier = (declaration, flags) =>
  declaration !== undefined && (ts.getCombinedModifierFlags(declaration) & flags) !== 0;
const isReadonly = ({ flags, valueDeclaration }) =>
  hasModifier(valueDeclaration, ModifierFlags.Readonly) || (flags & SymbolFlags.Accessor) === SymbolFlags.GetAccessor;
const isGenericMapping = (type) => hasObjectFlags(type, ObjectFlags.Mapped) && type.getProperties().length === 0;
const isHandle = ({ symbol }) => handles.has(symbol?.name) || (symbol?.flags & SymbolFlags.Class) !== 0;
const isConditional = (type) => has(type, TypeFlags.Conditional);
const isObject = (type) => has(type, TypeFlags.Object) && !isGenericMapping(type);

/** The manual teaches no deprecated name, although it may have the same word for something else. */
export const isDeprecated = (symbol) => symbol.declarations?.some((each) => ts.getJSDocDeprecatedTag(each)) ?? false;

/** Returns true if Node.js, the language or another project declares the symbol. */
const isForeign = (symbol) =>
  symbol?.declarations?.some((each) =>
    /.*\/node_modules\/(?!.*node_modules\/|@?paxakos\/)/.test(each.getSourceFile().fileName),
  ) ?? false;

const kinds = ['StringLike', 'NumberLike', 'BigIntLike', 'BooleanLike', 'ESSymbolLike', 'VoidLike', 'Null', 'Unknown'];
/** Returns roughly what `typeof` says about a value of the type. */
const kindOf = (type) => kinds.find((kind) => partsOf(type).some((part) => has(part, TypeFlags[kind]))) ?? 'Object';

/** Returns the symbol by which a declaration refers to a type, and its type arguments. */
function referenceOf(checker, type) {
  if (type.aliasSymbol !== undefined && !isForeign(type.aliasSymbol))
    return { symbol: type.aliasSymbol, args: type.aliasTypeArguments ?? [] };
  if (!hasObjectFlags(type, ObjectFlags.Reference | ObjectFlags.ClassOrInterface)) return undefined;
  const count = type.target?.typeParameters?.length ?? 0;
  return { symbol: type.symbol, args: count === 0 ? [] : checker.getTypeArguments(type).slice(0, count) };
}

/** Returns the properties that a program can use, by name. The number in the name of a symbol key differs between compilations. */
const propertiesOf = (types) =>
  new Map(
    types
      .flatMap((type) => type.getProperties())
      .filter(
        ({ name, valueDeclaration }) => !name.includes('#') && !hasModifier(valueDeclaration, ModifierFlags.Private),
      )
      .map((symbol) => [symbol.name.replace(/^__@(\w+)@\d+$/, '[$1]'), symbol]),
  );

const branchesOf = (checker, type) =>
  isConditional(type)
    ? [type.root.node.trueType, type.root.node.falseType].map((node) => checker.getTypeFromTypeNode(node))
    : [];

/** Returns the objects that may become parts of a type, once its type arguments are known. */
function possiblePartsOf(checker, type) {
  const found = new Set(partsOf(type));
  for (const each of found)
    for (const inner of [...partsOf(each), ...branchesOf(checker, each), each.baseType ?? each]) found.add(inner);
  return [...found].filter(isObject);
}

/** Returns the shortest list of breaks among the candidates, or `none` if there is no candidate. */
function fewest(candidates, breaksOf, none) {
  let best;
  for (const candidate of candidates) {
    const breaks = breaksOf(candidate);
    if (breaks.length === 0) return breaks;
    if (best === undefined || breaks.length < best.length) best = breaks;
  }
  return best ?? none;
}

export class TypeComparison {
  #before;
  #after;
  #shown;
  #results = new Map();
  #depth = 0;

  /** `before` and `after` are type checkers. Properties and literals that are not in the set `shown` may change freely. */
  constructor(before, after, shown) {
    this.#before = before;
    this.#after = after;
    this.#shown = shown;
  }

  /** Returns one line for each break. `where` names the place of the types. */
  types(old, now, flow, where) {
    const key = `${old.id} ${now.id} ${flow}`;
    if (this.#results.has(key)) return this.#results.get(key);
    if (this.#depth > depthMax) return [];
    this.#results.set(key, []); // a recursive type meets itself
    this.#depth += 1;
    const breaks = [...new Set(this.#compare(old, now, flow, where))];
    this.#depth -= 1;
    // A break of a primitive type is reported for each place.
    if (has(old, TypeFlags.Object) || old.aliasSymbol !== undefined) this.#results.set(key, breaks);
    else this.#results.delete(key);
    return breaks;
  }

  /** Compares the declarations of a named type. */
  declarations(old, now, flow) {
    const parametersOf = (checker, symbol) =>
      (symbol.declarations.find((each) => each.typeParameters)?.typeParameters ?? []).map((node) =>
        checker.getTypeAtLocation(node),
      );
    return [
      ...this.#typeParameters(parametersOf(this.#before, old), parametersOf(this.#after, now), old.name),
      ...this.types(
        this.#before.getDeclaredTypeOfSymbol(old),
        this.#after.getDeclaredTypeOfSymbol(now),
        flow,
        old.name,
      ),
    ];
  }

  #changed(old, now, where) {
    return [`${where}: ${this.#before.typeToString(old)} has become ${this.#after.typeToString(now)}`];
  }

  #compare(old, now, flow, where) {
    if (has(now, TypeFlags.Any) || has(old, TypeFlags.Never)) return [];
    if (has(now, TypeFlags.Unknown))
      return flow === 'out' && !has(old, TypeFlags.Unknown | TypeFlags.Void) ? this.#changed(old, now, where) : [];
    if (has(old, TypeFlags.Void) && flow !== 'in') return [];
    // `NoInfer` only wraps a type.
    if (has(old, TypeFlags.Substitution)) return this.types(old.baseType, now, flow, where);
    if (has(now, TypeFlags.Substitution)) return this.types(old, now.baseType, flow, where);
    // Both depend on type arguments. Only the released programs show whether they still give the same type.
    if (has(old, TypeFlags.TypeParameter) && has(now, TypeFlags.Instantiable)) return [];
    if (has(now, TypeFlags.TypeParameter))
      return this.types(old, now.getConstraint() ?? now.getDefault() ?? this.#after.getAnyType(), flow, where);

    if (flow === 'in' && partsOf(old).some(isHandle)) return this.types(old, now, 'any', where);

    const [a, b] = [referenceOf(this.#before, old), referenceOf(this.#after, now)];
    if (a === undefined || b === undefined || a.symbol?.name !== b.symbol?.name)
      return this.#shapes(old, now, flow, where);
    if (a.symbol === undefined || isForeign(a.symbol)) return this.#arguments(old, now, a.args, b.args, flow, where);
    if (this.#before.getDeclaredTypeOfSymbol(a.symbol) === old && this.#after.getDeclaredTypeOfSymbol(b.symbol) === now)
      return this.#shapes(old, now, flow, a.symbol.name);
    // A program that passes a `Decoration<'locks', Locks>` does not create the `Locks`.
    const inner = flow === 'in' ? 'any' : flow;
    return [...this.declarations(a.symbol, b.symbol, flow), ...this.#arguments(old, now, a.args, b.args, inner, where)];
  }

  #arguments(old, now, olds, nows, flow, where) {
    const isLonger =
      hasObjectFlags(old.target ?? old, ObjectFlags.Tuple) && now.target?.minLength > old.target.minLength;
    if (olds.length > nows.length || (isLonger && flow === 'in')) return this.#changed(old, now, where);
    return olds.flatMap((each, at) => this.types(each, nows[at], flow, where));
  }

  #shapes(old, now, flow, where) {
    if (old.isUnion() || now.isUnion()) return this.#unions(old, now, flow, where);
    if (old.isIntersection() || now.isIntersection() || isObject(old))
      return this.#intersections(old, now, flow, where);
    if (isConditional(old) || isConditional(now)) return this.#conditions(old, now, flow, where);
    const inner = (checker, type) => {
      if (isGenericMapping(type))
        return [type.declaration.typeParameter.constraint, type.declaration.type].map((node) =>
          checker.getTypeFromTypeNode(node),
        );
      return has(type, TypeFlags.IndexedAccess)
        ? [type.objectType, type.indexType]
        : (type.types ?? (type.type ? [type.type] : []));
    };
    const [olds, nows] = [inner(this.#before, old), inner(this.#after, now)];
    if (olds.length > 0 && old.flags === now.flags && String(old.texts) === String(now.texts))
      return this.#arguments(old, now, olds, nows, flow, where);
    const isSame = has(old, TypeFlags.UniqueESSymbol)
      ? old.flags === now.flags
      : this.#before.typeToString(old) === this.#after.typeToString(now);
    const isWider = has(now, TypeFlags.String | TypeFlags.Number | TypeFlags.BigInt) && kindOf(old) === kindOf(now);
    return isSame || isWider ? [] : this.#changed(old, now, where);
  }

  #unions(old, now, flow, where) {
    const [olds, nows] = [alternativesOf(old), alternativesOf(now)];
    const breaks = olds.flatMap((each) => {
      if (!this.#isShown(each)) return [];
      const lost = [`${where}: ${this.#before.typeToString(each)} is no longer one of its values`];
      const rivals = nows.filter((other) => this.#mayCorrespond(each, other));
      const found = fewest(rivals, (other) => this.types(each, other, flow, where), lost);
      return found.length === 0 || has(each, TypeFlags.Object | TypeFlags.Intersection) ? found : lost;
    });
    const isNewKind = (other) =>
      !has(other, TypeFlags.Instantiable) &&
      olds.every((each) => !has(each, TypeFlags.Instantiable) && kindOf(each) !== kindOf(other));
    const added = flow === 'out' ? nows.filter(isNewKind) : [];
    return [...breaks, ...added.map((each) => `${where}: may now be ${this.#after.typeToString(each)}`)];
  }

  /** Returns false for a literal that the manual does not show, and for an object with such a literal in a property such as `type`. */
  #isShown(type) {
    const inner = has(type, TypeFlags.Object) ? type.getProperties() : [];
    return [type, ...inner.map((symbol) => this.#before.getTypeOfSymbol(symbol))]
      .filter((each) => each.isStringLiteral())
      .every(({ value }) => (value.match(/[A-Za-z_$][\w$]*/g) ?? []).every((word) => this.#shown.has(word)));
  }

  /** Returns false if two members of unions are of different kinds, or differ in the literal of a property such as `type`. */
  #mayCorrespond(old, now) {
    if (has(now, TypeFlags.Instantiable) || has(old, TypeFlags.Instantiable)) return true;
    if (kindOf(old) !== kindOf(now)) return false;
    return (kindOf(old) === 'Object' ? old.getProperties() : []).every((symbol) => {
      const other = now.getProperty(symbol.name);
      const [a, b] = [this.#before.getTypeOfSymbol(symbol), other && this.#after.getTypeOfSymbol(other)];
      return !a.isStringLiteral() || !b?.isStringLiteral() || a.value === b.value;
    });
  }

  #conditions(old, now, flow, where) {
    const [olds, nows] = [branchesOf(this.#before, old), branchesOf(this.#after, now)];
    if (nows.length === 0) return olds.flatMap((each) => this.types(each, now, flow, where));
    // A new condition may stand before the released ones.
    const ways = nows
      .filter((branch) => !has(branch, TypeFlags.Unknown))
      .map((branch) => () => this.types(old, branch, flow, where));
    if (olds.length > 0)
      ways.unshift(() => [
        ...this.#arguments(old, now, [old.checkType, old.extendsType], [now.checkType, now.extendsType], 'any', where),
        ...this.#arguments(old, now, olds, nows, flow, where),
      ]);
    return fewest(ways, (way) => way(), this.#changed(old, now, where));
  }

  /** Compares objects. A part of an intersection that depends on a type parameter has no properties yet, and needs a part of its own. */
  #intersections(old, now, flow, where) {
    const [olds, nows] = [partsOf(old), partsOf(now)];
    const open = olds
      .filter((part) => !isObject(part))
      .flatMap((part) => {
        const isKept = nows.some((other) => this.types(part, other, 'any', where).length === 0);
        const rivals = nows.filter((other) => other.aliasSymbol?.name === part.aliasSymbol?.name);
        const breaksOf = (other) => this.types(part, other, flow, where);
        const lost = [`${where}: ${this.#before.typeToString(part)} is no longer one of its parts`];
        return fewest(isKept ? nows : rivals, breaksOf, lost);
      });
    if (!olds.some(isObject)) return open;
    if (!nows.some(isObject) && nows.some(isConditional)) {
      const breaksOf = (part) =>
        fewest(nows.filter(isConditional), (other) => this.#conditions(part, other, flow, where));
      return [...open, ...olds.filter(isObject).flatMap(breaksOf)];
    }
    if (has(now, TypeFlags.NonPrimitive) && flow !== 'out') return open;
    if (!nows.some(isObject)) return this.#changed(old, now, where);
    return [...open, ...this.#objects(old, now, flow, where)];
  }

  #objects(old, now, flow, where) {
    const [olds, nows] = [old, now].map((type) => propertiesOf(partsOf(type).filter(isObject)));
    const required = [...nows].filter(([name, symbol]) => !olds.has(name) && !isOptional(symbol));
    if ([old, now].every((type) => hasObjectFlags(type, ObjectFlags.Reference) && isForeign(type.symbol))) {
      // An `Iterable` has fewer members than an array, so it accepts more, and offers less.
      const fits =
        old.symbol.name === now.symbol.name ||
        (flow === 'out' ? [...olds.keys()].every((name) => nows.has(name)) : required.length === 0);
      const [a, b] = [this.#before.getTypeArguments(old), this.#after.getTypeArguments(now)];
      const count = Math.min(old.target.typeParameters?.length ?? 0, now.target.typeParameters?.length ?? 0);
      return fits ? this.#arguments(old, now, a.slice(0, count), b, flow, where) : this.#changed(old, now, where);
    }
    const typeOf = (checker, owner, symbol) => checker.getTypeOfSymbol(owner.getProperty(symbol.name) ?? symbol);
    const properties = [...olds].flatMap(([name, symbol]) => {
      // A key such as `[asyncIterator]` is used without its name.
      const isShown = this.#shown.has(name) || name.startsWith('[');
      if (!isShown || isDeprecated(symbol)) return [];
      const [other, place] = [nows.get(name), `${where}.${name}`];
      if (other === undefined) {
        const rivals = possiblePartsOf(this.#after, now).flatMap((part) => part.getProperty(name) ?? []);
        const breaksOf = (rival) =>
          this.types(typeOf(this.#before, old, symbol), this.#after.getTypeOfSymbol(rival), flow, place);
        return fewest(rivals, breaksOf, [`${place}: is removed`]);
      }
      if (isForeign(symbol) && isForeign(other)) return [];
      if (isReadonly(other) && !isReadonly(symbol) && flow === 'out') return [`${place}: has become readonly`];
      const [a, b] = [typeOf(this.#before, old, symbol), typeOf(this.#after, now, other)];
      if (!isOptional(symbol) || isOptional(other)) return this.types(a, b, flow, place);
      if (flow === 'in') return [`${place}: has become required`];
      return this.types(a.getNonNullableType(), b.getNonNullableType(), flow, place);
    });
    return [
      ...properties,
      ...(flow === 'in'
        ? required.map(([name]) => `${where}.${name}: is new and required, but programs create this object`)
        : []),
      ...this.#indexes(old, now, flow, where),
      ...[SignatureKind.Call, SignatureKind.Construct].flatMap((kind) => this.#overloads(old, now, kind, flow, where)),
    ];
  }

  #indexes(old, now, flow, where) {
    return this.#before.getIndexInfosOfType(old).flatMap(({ keyType, type }) => {
      const rivals = this.#after.getIndexInfosOfType(now).filter((other) => kindOf(other.keyType) === kindOf(keyType));
      // `Record<string, never>` stands for an object without options.
      if (has(type, TypeFlags.Never)) return [];
      return fewest(rivals, (other) => this.types(type, other.type, flow, `${where}[]`), [
        `${where}: its index signature is removed`,
      ]);
    });
  }

  #overloads(old, now, kind, flow, where) {
    const publicOf = (checker, type) =>
      checker
        .getSignaturesOfType(type, kind)
        .filter(({ declaration }) => !hasModifier(declaration, ModifierFlags.Private));
    const nows = publicOf(this.#after, now);
    return publicOf(this.#before, old).flatMap((each) =>
      fewest(nows, (other) => this.#signatures(each, other, flow, where), [`${where}: can no longer be called`]),
    );
  }

  #signatures(old, now, flow, where) {
    const hasRest = now.declaration !== undefined && ts.hasRestParameter(now.declaration);
    const parameters = old.parameters.flatMap(({ name }, at) => {
      if (at >= now.parameters.length && !hasRest) return [`${where}(${name}): is removed`];
      return this.types(
        this.#before.getParameterType(old, at),
        this.#after.getParameterType(now, at),
        opposite[flow],
        `${where}(${name})`,
      );
    });
    const [a, b] = [
      this.#before.getTypePredicateOfSignature(old)?.type,
      this.#after.getTypePredicateOfSignature(now)?.type,
    ];
    return [
      ...this.#typeParameters(old.typeParameters ?? [], now.typeParameters ?? [], where, { areInferred: true }),
      ...(flow === 'out' && now.minArgumentCount > old.minArgumentCount ? [`${where}: needs more arguments`] : []),
      ...parameters,
      ...this.types(old.getReturnType(), now.getReturnType(), flow, `${where}()`),
      ...(a === undefined
        ? []
        : b === undefined
          ? [`${where}: no longer narrows its argument`]
          : this.types(a, b, flow, `${where}()`)),
    ];
  }

  #typeParameters(olds, nows, where, { areInferred = false } = {}) {
    const requiredOf = (parameters) => parameters.filter((each) => each.getDefault() === undefined).length;
    // A call can pass type arguments only if the function had type parameters.
    const needsMore = requiredOf(nows) > requiredOf(olds) && !(areInferred && olds.length === 0);
    if (needsMore || nows.length < olds.length) return [`${where}: takes another number of type arguments`];
    return olds.flatMap((each, at) => {
      const [a, b] = [each.getConstraint(), nows[at].getConstraint()];
      const place = `${where}<${each.symbol.name}>`;
      if (b === undefined) return [];
      return a === undefined ? [`${place}: has a new constraint`] : this.types(a, b, 'in', place);
    });
  }
}
