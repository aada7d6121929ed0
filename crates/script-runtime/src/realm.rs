//! A QuickJS context that holds one script.

use crate::decode::{decode, decode_frozen};
use crate::encode::encode;
use crate::limits::{MAX_INTERRUPTS, MAX_STACK_BYTES, Meter, MeteredAllocator};
use crate::strip::include_stripped;
use rquickjs::context::EvalOptions;
use rquickjs::context::intrinsic::{Eval, Json, MapSet, Promise, Proxy, RegExp, RegExpCompiler};
use rquickjs::{Context, Ctx, Function, Object, Persistent, Runtime, Value, qjs};
use std::rc::Rc;

/// The name under which stack traces show the script. `node.js` looks for it.
const FILE: &std::ffi::CStr = c"code";

/// The functions that `node.js` builds on.
const PARTS: [(&str, &[u8]); 7] = [
    ("meter", include_stripped!("meter.js")),
    ("rewriter", include_stripped!("rewrite.js")),
    ("costs", include_stripped!("costs.js")),
    ("seal", include_stripped!("seal.js")),
    ("slips", include_stripped!("slips.js")),
    ("variables", include_stripped!("variables.js")),
    ("reuse", include_stripped!("reuse.js")),
];

pub struct Realm {
    /// The functions that `node.js` returns. They must be dropped before the context.
    driver: Persistent<Object<'static>>,
    context: Context,
    meter: Rc<Meter>,
    source: String,
    has_task: bool,
}

impl Realm {
    /// Compiles a script and evaluates it once.
    ///
    /// # Errors
    /// Returns the answer that refuses the script.
    pub fn load(source: &str, has_task: bool) -> Result<Self, String> {
        let realm = Self::empty(source, has_task).expect("the realm's own code has no errors");
        let refusal = realm.guarded(MAX_INTERRUPTS, |ctx, driver| {
            check_syntax(ctx, source)?;
            driver.get::<_, Function<'_>>("load")?.call(())
        });
        if !refusal.is_empty() {
            return Err(refusal);
        }
        realm.guarded(MAX_INTERRUPTS, |_, driver| driver.get::<_, Function<'_>>("optimize")?.call(()));
        Ok(realm)
    }

    /// Whether the latest call has stayed within the limits, and has left no pending job.
    pub fn is_clean(&self) -> bool {
        self.meter.exceeded().is_none() && !self.context.runtime().is_job_pending()
    }

    pub fn holds(&self, source: &str, has_task: bool) -> bool {
        self.source == source && self.has_task == has_task
    }

    fn empty(source: &str, has_task: bool) -> rquickjs::Result<Self> {
        let meter = Rc::new(Meter::default());
        meter.start_call(MAX_INTERRUPTS);
        let runtime = Runtime::new_with_alloc(MeteredAllocator(meter.clone()))?;
        runtime.set_max_stack_size(MAX_STACK_BYTES);
        let counting = meter.clone();
        runtime.set_interrupt_handler(Some(Box::new(move || counting.interrupt())));
        let context = Context::custom::<(Eval, Json, MapSet, Promise, Proxy, RegExp, RegExpCompiler)>(&runtime)?;
        let driver = context.with(|ctx| {
            let host = Object::new(ctx.clone())?;
            host.set("encode", Function::new(ctx.clone(), encode)?)?;
            host.set("decode", Function::new(ctx.clone(), decode)?)?;
            host.set("decodeFrozen", Function::new(ctx.clone(), decode_frozen)?)?;
            host.set("isPlain", Function::new(ctx.clone(), is_plain)?)?;
            host.set("compile", Function::new(ctx.clone(), compile)?)?;
            let refunding = meter.clone();
            host.set("refund", Function::new(ctx.clone(), move || refunding.refund())?)?;
            let extending = meter.clone();
            host.set("extend", Function::new(ctx.clone(), move || extending.extend())?)?;
            host.set("source", source)?;
            host.set("hasTask", has_task)?;
            replace_math(&ctx)?;
            let parts = Object::new(ctx.clone())?;
            for (name, code) in PARTS {
                parts.set(name, ctx.eval::<Function<'_>, _>(code)?)?;
            }
            let driver = ctx.eval::<Function<'_>, _>(include_stripped!("node.js"))?.call((host, parts))?;
            rquickjs::Result::Ok(Persistent::<Object<'_>>::save(&ctx, driver))
        })?;
        Ok(Self { driver, context, meter, source: source.to_owned(), has_task })
    }

    pub fn answer(&self, request: &str) -> String {
        let call = |is_heavy: bool| {
            let interrupts = if is_heavy { MAX_INTERRUPTS } else { 1 };
            self.guarded(interrupts, |_, driver| driver.get::<_, Function<'_>>("answer")?.call((request, is_heavy)))
        };
        let answer = call(false);
        if self.meter.interrupts.get() < 2 || self.meter.exceeded() == Some("out-of-memory") {
            return answer;
        }
        // The number of interrupts depends on where earlier calls left QuickJS's countdown. For a heavy call, that
        // number matters, so the call is cut short and repeated from the start of a countdown.
        self.await_interrupt();
        let answer = call(true);
        match self.meter.interrupts.get() {
            work @ 2.. if !answer.starts_with("refused") => format!("{answer}\nwork\t0\t{work}"),
            _ => answer,
        }
    }

    fn await_interrupt(&self) {
        self.meter.start_call(MAX_INTERRUPTS);
        self.context.with(|ctx| {
            let idle = self.driver.clone().restore(&ctx).and_then(|driver| driver.get::<_, Function<'_>>("idle"));
            while self.meter.interrupts.get() == 0 && idle.as_ref().is_ok_and(|idle| idle.call::<_, ()>(()).is_ok()) {}
        });
    }

    /// Runs `act` within the limits, and turns an exception into a refusal.
    fn guarded(
        &self,
        interrupts: i32,
        act: impl for<'js> FnOnce(&Ctx<'js>, &Object<'js>) -> rquickjs::Result<String>,
    ) -> String {
        self.meter.start_call(interrupts);
        let answer = self.context.with(|ctx| {
            // SAFETY: the context is alive, and so is its runtime.
            unsafe { qjs::JS_UpdateStackTop(qjs::JS_GetRuntime(ctx.as_raw().as_ptr())) };
            let driver = self.driver.clone().restore(&ctx).ok()?;
            let result = act(&ctx, &driver);
            let exceeded = self.meter.exceeded();
            if result.is_ok() && exceeded.is_none() {
                return result.ok();
            }
            let thrown = if result.is_err() { ctx.catch() } else { Value::new_null(ctx.clone()) };
            driver.get::<_, Function<'_>>("refusal").ok()?.call((thrown, exceeded)).ok()
        });
        match answer {
            Some(answer) if answer.starts_with("refused") || !self.context.runtime().is_job_pending() => answer,
            Some(_) => "refused\t0\t0\tasync\t\"\"".to_owned(),
            None => format!("refused\t0\t0\t{}\t\"\"", self.meter.exceeded().unwrap_or("exception")),
        }
    }
}

/// Compiles the source alone, so that it cannot close the function that later encloses it.
fn check_syntax(ctx: &Ctx<'_>, source: &str) -> rquickjs::Result<()> {
    let text = [source.as_bytes(), b"\0"].concat();
    let flags = qjs::JS_EVAL_TYPE_GLOBAL | qjs::JS_EVAL_FLAG_STRICT | qjs::JS_EVAL_FLAG_COMPILE_ONLY;
    // SAFETY: both texts end with a zero byte, and the value belongs to this context.
    let compiled = unsafe {
        let raw = ctx.as_raw().as_ptr();
        let value = qjs::JS_Eval(raw, text.as_ptr().cast(), source.len() as _, FILE.as_ptr(), flags as _);
        Value::from_raw(ctx.clone(), value)
    };
    if compiled.is_exception() { Err(rquickjs::Error::Exception) } else { Ok(()) }
}

fn compile(ctx: Ctx<'_>, source: String) -> rquickjs::Result<Value<'_>> {
    let mut options = EvalOptions::default();
    options.filename = Some(FILE.to_string_lossy().into_owned());
    ctx.eval_with_options(source, options)
}

/// Whether all of an object's state is in its properties. A script could disguise a `Map` from any test in JavaScript.
fn is_plain(object: Object<'_>) -> rquickjs::Result<bool> {
    let plain = Object::new(object.ctx().clone())?;
    // SAFETY: both values are alive.
    Ok(object.is_array() || unsafe { qjs::JS_GetClassID(object.as_raw()) == qjs::JS_GetClassID(plain.as_raw()) })
}

fn replace_math(ctx: &Ctx<'_>) -> rquickjs::Result<()> {
    use rquickjs::convert::Coerced;
    let math: Object<'_> = ctx.globals().get("Math")?;
    macro_rules! replace {
        ($($name:ident)*) => {
            for (name, exact) in [$((stringify!($name), libm::$name as fn(f64) -> f64)),*] {
                math.set(name, Function::new(ctx.clone(), move |number: Coerced<f64>| exact(number.0))?)?;
            }
        };
    }
    replace!(sin cos tan asin acos atan sinh cosh tanh asinh acosh atanh exp expm1 log log2 log10 log1p cbrt);
    math.set("atan2", Function::new(ctx.clone(), |y: Coerced<f64>, x: Coerced<f64>| libm::atan2(y.0, x.0))?)
}
