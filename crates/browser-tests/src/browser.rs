//! Starts browsers, each with its own profile and driver. Also resets them for reuse, which is faster than a restart.

use crate::page::patience;
use crate::process::{self, ProcessTree};
use anyhow::{Context, Result, bail};
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Map, Value, json};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt;
use std::io::{BufRead, BufReader};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Engine {
    Chromium,
    Firefox,
    Webkit,
}

impl Engine {
    pub const ALL: [Engine; 3] = [Engine::Chromium, Engine::Firefox, Engine::Webkit];
}

impl fmt::Display for Engine {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Engine::Chromium => "chromium",
            Engine::Firefox => "firefox",
            Engine::Webkit => "webkit",
        })
    }
}

impl std::str::FromStr for Engine {
    type Err = ();
    fn from_str(text: &str) -> Result<Self, ()> {
        Engine::ALL.into_iter().find(|engine| engine.to_string() == text).ok_or(())
    }
}

/// The screen and the user preferences of a browser.
#[derive(Clone, Debug)]
pub struct Preferences {
    /// The size of the viewport in CSS pixels.
    pub size: (u32, u32),
    pub dark: bool,
    pub reduced_motion: bool,
    /// The browser's first language.
    pub lang: String,
    /// Device pixels per CSS pixel (Chromium only).
    pub scale: f64,
    /// Whether the screen is a touch screen, which makes the controls larger (Chromium only).
    pub touch: bool,
    /// Whether the system replaces the page's colours, as Windows does for high contrast (Chromium only).
    pub forced_colors: bool,
}

impl Default for Preferences {
    fn default() -> Self {
        Self {
            size: (1280, 800),
            dark: false,
            reduced_motion: false,
            lang: "en-US".into(),
            scale: 1.0,
            touch: false,
            forced_colors: false,
        }
    }
}

/// A running browser. Dropping it stops the driver and the browser, and discards the profile.
pub struct Browser {
    pub client: Client,
    pub engine: Engine,
    wanted: Preferences,
    /// The size of WebKit's window minus the size of its page, as measured at the last resize.
    window_frame: Cell<(i64, i64)>,
    /// WebKit's driver never releases the right mouse button. In a later case, a press on the stage would then never
    /// end, so a case that clicks that button sets this flag.
    pub is_spoiled: Cell<bool>,
    // Fields drop in order, so the driver stops before its screen and settings are removed.
    driver: ProcessTree,
    _screen: Option<ProcessTree>,
    _settings: Option<Settings>,
}

/// Starts browsers and keeps their drivers' logs in a folder.
pub struct Browsers {
    out: PathBuf,
    started: AtomicU32,
}

impl Browsers {
    pub fn new(out: &Path) -> Result<Self> {
        std::fs::create_dir_all(out).with_context(|| format!("cannot make {}", out.display()))?;
        Ok(Self { out: out.to_owned(), started: AtomicU32::new(0) })
    }

    pub async fn start(&self, engine: Engine, wanted: &Preferences) -> Result<Browser> {
        match self.try_start(engine, wanted).await {
            // Retry once. Another process may have taken the port, or a busy machine may have timed out.
            Err(error) => {
                eprintln!("{engine} did not start ({error:#}); trying again");
                self.try_start(engine, wanted).await
            }
            started => started,
        }
    }

    async fn try_start(&self, engine: Engine, wanted: &Preferences) -> Result<Browser> {
        let port = free_port()?;
        let number = self.started.fetch_add(1, Ordering::Relaxed);
        let log = self.out.join(format!("driver-{engine}-{number}.log"));
        let (mut screen, mut settings) = (None, None);
        let (command, mut capabilities) = match engine {
            Engine::Chromium => chromium(port, wanted)?,
            Engine::Firefox => firefox(port)?,
            Engine::Webkit => {
                let settings = settings.insert(Settings::new(wanted)?);
                let (server, display) = start_screen()?;
                screen = Some(server);
                webkit(port, wanted, &display, settings, &self.locales(&wanted.lang)?)?
            }
        };
        let mut driver = ProcessTree::start(command, &log)?;
        wait_for(port, &mut driver, &log).await?;
        let address = format!("http://127.0.0.1:{port}");
        let mut builder = ClientBuilder::new(HttpConnector::new());
        capabilities.insert("timeouts".into(), json!({ "script": patience().as_millis() }));
        builder.capabilities(capabilities);
        let client = match tokio::time::timeout(patience(), builder.connect(&address)).await {
            Ok(connected) => connected.map_err(anyhow::Error::from),
            Err(_) => Err(anyhow::anyhow!("no answer in {:?}", patience())),
        };
        let client =
            client.with_context(|| format!("{engine} gave no session; its driver's log is {}", log.display()))?;
        let browser = Browser {
            client,
            engine,
            wanted: wanted.clone(),
            window_frame: Cell::default(),
            is_spoiled: Cell::default(),
            driver,
            _screen: screen,
            _settings: settings,
        };
        browser.prepare(wanted).await?;
        Ok(browser)
    }

    /// Returns a folder with the locale for `lang`. Few machines have it installed, so it is generated.
    fn locales(&self, lang: &str) -> Result<PathBuf> {
        let folder = std::path::absolute(self.out.join("locales"))?;
        let file = folder.join(locale_name(lang));
        if !file.exists() {
            std::fs::create_dir_all(&folder)?;
            let mut localedef = Command::new("localedef");
            localedef.args(["-i", &lang.replace('-', "_"), "-f", "UTF-8"]).arg(&file);
            let made = localedef.output().context("WebKit needs localedef to know its language")?;
            if !made.status.success() {
                bail!(
                    "no locale for {lang} could be made (Debian package locales): {}",
                    String::from_utf8_lossy(&made.stderr)
                );
            }
        }
        Ok(folder)
    }
}

/// Starts a virtual screen and returns its display. WebKit has no headless mode, and stops drawing in a covered window.
fn start_screen() -> Result<(ProcessTree, String)> {
    let mut command = process::command("Xvfb");
    // The server picks a free number and writes it to its standard output.
    command.args(["-displayfd", "1", "-screen", "0", "2800x1800x24", "-nolisten", "tcp", "-noreset"]);
    let (owned, output) = ProcessTree::start_reading(command).context("WebKit needs a screen (Debian package xvfb)")?;
    let mut line = String::new();
    BufReader::new(output).read_line(&mut line)?;
    if line.trim().is_empty() {
        bail!("Xvfb opened no display");
    }
    Ok((owned, format!(":{}", line.trim())))
}

impl Browser {
    /// Whether [`Browser::prepare`] can apply these preferences. Some are fixed when the browser starts.
    pub fn can_apply(&self, wanted: &Preferences) -> bool {
        let same_language = self.wanted.lang == wanted.lang;
        match self.engine {
            Engine::Firefox => true,
            Engine::Chromium => same_language,
            Engine::Webkit => {
                same_language && self.wanted.dark == wanted.dark && self.wanted.reduced_motion == wanted.reduced_motion
            }
        }
    }

    /// Opens a tab, which is much cheaper than a window. WebKit gets a window, because a tab bar would shrink the
    /// page.
    pub async fn open_tab(&self) -> Result<fantoccini::wd::WindowHandle> {
        Ok(self.client.new_window(self.engine != Engine::Webkit).await?.handle)
    }

    /// Replaces all tabs with an empty one. Storage needs no clearing, because each case has new origins.
    pub async fn reset(&self) -> Result<()> {
        let old = self.client.windows().await?;
        let new = self.open_tab().await?;
        for window in old {
            self.client.switch_to_window(window).await?;
            self.client.close_window().await?;
        }
        Ok(self.client.switch_to_window(new).await?)
    }

    /// Applies the preferences that can change while the browser runs.
    pub async fn prepare(&self, wanted: &Preferences) -> Result<()> {
        if self.engine == Engine::Chromium {
            let media = json!({ "features": [
                { "name": "prefers-color-scheme", "value": if wanted.dark { "dark" } else { "light" } },
                { "name": "prefers-reduced-motion", "value": if wanted.reduced_motion { "reduce" } else { "no-preference" } },
                { "name": "forced-colors", "value": if wanted.forced_colors { "active" } else { "none" } },
            ] });
            self.devtools("Emulation.setEmulatedMedia", media).await?;
            self.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": wanted.touch })).await?;
        }
        if self.engine == Engine::Firefox {
            let script = "Services.prefs.setStringPref('intl.accept_languages', arguments[0]);
                Services.prefs.setIntPref('layout.css.prefers-color-scheme.content-override', arguments[1] ? 0 : 1);
                Services.prefs.setIntPref('ui.prefersReducedMotion', arguments[2] ? 1 : 0);
                gNavToolbox.style.display = 'none'";
            self.chrome(script, vec![json!(wanted.lang), json!(wanted.dark), json!(wanted.reduced_motion)]).await?;
        }
        self.resize(wanted.size, wanted.scale).await
    }

    /// Sets the size of the viewport.
    pub async fn resize(&self, (width, height): (u32, u32), scale: f64) -> Result<()> {
        if self.engine == Engine::Chromium {
            let metrics = json!({ "width": width, "height": height, "deviceScaleFactor": scale, "mobile": false });
            self.devtools("Emulation.setDeviceMetricsOverride", metrics).await?;
            return Ok(());
        }
        if self.engine == Engine::Firefox {
            // Firefox's window is at least 500 pixels wide, so resize the page inside it.
            self.chrome("const page = gBrowser.selectedBrowser; page.style.width = arguments[0] + 'px'; page.style.height = arguments[1] + 'px'", vec![json!(width), json!(height)]).await?;
            for _ in 0..250 {
                let inner = self.client.execute("return [innerWidth, innerHeight]", vec![]).await?;
                if inner == json!([width, height]) {
                    return Ok(());
                }
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            bail!("cannot resize Firefox's page to {width}x{height}");
        }
        let (frame_width, frame_height) = self.window_frame.get();
        let (mut outer_width, mut outer_height) = (i64::from(width) + frame_width, i64::from(height) + frame_height);
        for _ in 0..6 {
            self.client.set_window_size(u32::try_from(outer_width)?, u32::try_from(outer_height)?).await?;
            let deadline = Instant::now() + Duration::from_millis(600);
            let (mut missing_width, mut missing_height) = (0, 0);
            while Instant::now() < deadline {
                let inner = self.client.execute("return [innerWidth, innerHeight]", vec![]).await?;
                missing_width = i64::from(width) - inner[0].as_i64().unwrap_or(0);
                missing_height = i64::from(height) - inner[1].as_i64().unwrap_or(0);
                if (missing_width, missing_height) == (0, 0) {
                    self.window_frame.set((outer_width - i64::from(width), outer_height - i64::from(height)));
                    return Ok(());
                }
                tokio::time::sleep(Duration::from_millis(30)).await;
            }
            outer_width += missing_width;
            outer_height += missing_height;
        }
        let inner = self.client.execute("return innerWidth + 'x' + innerHeight", vec![]).await?;
        bail!("{} gives {inner} where {width}x{height} was wanted", self.engine)
    }

    /// Sends a command of Chromium's DevTools protocol.
    pub async fn devtools(&self, command: &str, parameters: Value) -> Result<Value> {
        let body = json!({ "cmd": command, "params": parameters });
        self.client.issue_cmd(Endpoint::post("goog/cdp/execute", body)).await.with_context(|| command.to_owned())
    }

    /// Runs a script in Firefox's user interface, outside the page.
    async fn chrome(&self, script: &str, arguments: Vec<Value>) -> Result<()> {
        self.client.issue_cmd(Endpoint::post("moz/context", json!({ "context": "chrome" }))).await?;
        let outcome = self.client.execute(script, arguments).await;
        self.client.issue_cmd(Endpoint::post("moz/context", json!({ "context": "content" }))).await?;
        outcome?;
        Ok(())
    }

    /// Returns the peak memory of Chromium's largest renderer process, in bytes.
    pub fn tab_bytes(&self) -> Result<u64> {
        self.driver.memory_of("--type=renderer", "VmHWM:").context("there is no renderer process")
    }

    /// Like [`Self::tab_bytes`], for the present moment.
    pub fn present_tab_bytes(&self) -> Result<u64> {
        self.driver.memory_of("--type=renderer", "VmRSS:").context("there is no renderer process")
    }

    /// Returns the processor time of each thread, keyed by `process type/thread name`.
    pub fn thread_seconds(&self) -> BTreeMap<String, f64> {
        self.driver.thread_seconds()
    }

    /// Returns the processor time of the tabs, and that of the whole browser.
    pub fn processor_seconds(&self) -> [f64; 2] {
        ["--type=renderer", ""].map(|argument| self.driver.seconds_of(argument))
    }

    pub async fn close(self) {
        let _ = tokio::time::timeout(Duration::from_secs(5), self.client.close()).await;
    }
}

/// A WebDriver command that fantoccini has no call for.
#[derive(Debug)]
pub struct Endpoint {
    path: String,
    body: Option<String>,
}

impl Endpoint {
    pub fn get(path: impl Into<String>) -> Self {
        Self { path: path.into(), body: None }
    }
    pub fn post(path: impl Into<String>, body: Value) -> Self {
        Self { path: path.into(), body: Some(body.to_string()) }
    }
}

impl fantoccini::wd::WebDriverCompatibleCommand for Endpoint {
    fn endpoint(&self, base: &url::Url, session: Option<&str>) -> Result<url::Url, url::ParseError> {
        base.join(&format!("session/{}/{}", session.unwrap_or_default(), self.path))
    }
    fn method_and_body(&self, _: &url::Url) -> (http::Method, Option<String>) {
        match &self.body {
            Some(body) => (http::Method::POST, Some(body.clone())),
            None => (http::Method::GET, None),
        }
    }
}

type Start = (Command, Map<String, Value>);

fn capabilities(value: Value) -> Map<String, Value> {
    value.as_object().cloned().unwrap_or_default()
}

fn chromium(port: u16, wanted: &Preferences) -> Result<Start> {
    let driver = program("E2E_CHROMEDRIVER", &["chromedriver"], "chromium-driver")?;
    let browser = program("E2E_CHROMIUM", &["chromium", "chromium-browser", "google-chrome"], "chromium")?;
    let mut command = process::command(driver);
    command.arg(format!("--port={port}"));
    let capabilities = capabilities(json!({
        "browserName": "chrome",
        "goog:chromeOptions": {
            "binary": browser,
            "args": [
                "--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage", "--hide-scrollbars",
                // Turn off features that each start a renderer process. No test uses them.
                "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,InitialWebUI,\
                    WebUIReloadButton,PreloadTopChromeWebUI,SpareRendererForSitePerProcess",
                format!("--lang={}", wanted.lang), format!("--accept-lang={}", wanted.lang),
            ],
            "prefs": { "intl.accept_languages": wanted.lang },
        },
        "goog:loggingPrefs": { "browser": "ALL" },
    }));
    Ok((command, capabilities))
}

fn firefox(port: u16) -> Result<Start> {
    let driver = program("E2E_GECKODRIVER", &["geckodriver"], "firefox-esr and the crate geckodriver")?;
    let browser = program("E2E_FIREFOX", &["firefox-esr", "firefox"], "firefox-esr")?;
    let mut command = process::command(driver);
    command.args(["--host", "127.0.0.1", "--port", &port.to_string(), "--websocket-port", &free_port()?.to_string()]);
    // `Browser::chrome` needs system access.
    command.arg("--allow-system-access").env("LC_ALL", "C.UTF-8");
    let capabilities = capabilities(json!({
        "browserName": "firefox",
        "moz:firefoxOptions": {
            "binary": browser,
            "args": ["-headless"],
            "prefs": {
                "dom.disable_beforeunload": true,
                // The rest saves processor time: fewer frames, fewer new processes and fewer disk writes.
                "layout.frame_rate": 30,
                "dom.ipc.processPrelaunch.enabled": false,
                "dom.ipc.keepProcessesAlive.web": 1,
                "dom.ipc.processCount": 1,
                "dom.ipc.processReuse.unusedGraceMs": 10_000,
                "browser.newtab.preload": false,
                "browser.cache.disk.enable": false,
                "places.history.enabled": false,
            },
        },
    }));
    Ok((command, capabilities))
}

fn webkit(port: u16, wanted: &Preferences, display: &str, settings: &Settings, locales: &Path) -> Result<Start> {
    let driver = program("E2E_WEBKITDRIVER", &["WebKitWebDriver"], "webkit2gtk-driver")?;
    let browser = mini_browser()?;
    let mut command = process::command(driver);
    command.arg(format!("--port={port}")).env("DISPLAY", display).env_remove("WAYLAND_DISPLAY");
    for home in ["XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"] {
        command.env(home, &settings.0);
    }
    // WebKit takes its language from the locale.
    command.env("LC_ALL", locale_name(&wanted.lang)).env("LOCPATH", locales);
    command.env("NO_AT_BRIDGE", "1").env("LIBGL_ALWAYS_SOFTWARE", "1");
    // Turn off WebKitGTK 2.50's WebAssembly compilers. With them, about one in 200 loads of the tutorial page traps or
    // reads garbage, with any build. WebKit's interpreter and the other engines do not have this problem.
    command.env("JSC_useBBQJIT", "0").env("JSC_useOMGJIT", "0");
    // Without a graphics card, compositing doubles the time to draw a busy page.
    command.env("WEBKIT_DISABLE_COMPOSITING_MODE", "1");
    let mut arguments = vec!["--automation"];
    if wanted.dark {
        arguments.push("--dark-mode");
    }
    let capabilities = capabilities(json!({
        "webkitgtk:browserOptions": { "binary": browser, "args": arguments },
    }));
    Ok((command, capabilities))
}

/// A temporary folder of GTK settings, from which WebKit reads the preference for reduced motion.
struct Settings(PathBuf);

impl Settings {
    fn new(wanted: &Preferences) -> Result<Self> {
        static NUMBER: AtomicU32 = AtomicU32::new(0);
        let folder = std::env::temp_dir().join(format!(
            "paxos-e2e-{}-{}",
            std::process::id(),
            NUMBER.fetch_add(1, Ordering::Relaxed)
        ));
        let settings = Self(folder);
        std::fs::create_dir_all(settings.0.join("gtk-3.0"))?;
        std::fs::write(
            settings.0.join("gtk-3.0/settings.ini"),
            format!("[Settings]\ngtk-enable-animations={}\n", u8::from(!wanted.reduced_motion)),
        )?;
        // Shrink the toolbar. At its normal size, it keeps the window at least 447 pixels wide, which is wider than a
        // phone.
        std::fs::write(
            settings.0.join("gtk-3.0/gtk.css"),
            "* { min-width: 0; padding: 0; margin: 0; border: 0; font-size: 1px; }\n",
        )?;
        Ok(settings)
    }
}

impl Drop for Settings {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

/// Returns the path in the environment variable, or else the first of `names` in PATH.
fn program(variable: &str, names: &[&str], package: &str) -> Result<PathBuf> {
    if let Some(path) = std::env::var_os(variable) {
        return Ok(path.into());
    }
    let folders = std::env::var_os("PATH").unwrap_or_default();
    names
        .iter()
        .flat_map(|name| std::env::split_paths(&folders).map(move |folder| folder.join(name)))
        .find(|path| path.is_file())
        .with_context(|| format!("{} is not in PATH (Debian package {package}; or set {variable})", names[0]))
}

/// Converts a language tag such as `zh-CN` to a locale name such as `zh_CN.UTF-8`.
fn locale_name(lang: &str) -> String {
    format!("{}.UTF-8", lang.replace('-', "_"))
}

fn mini_browser() -> Result<PathBuf> {
    if let Some(path) = std::env::var_os("E2E_MINIBROWSER") {
        return Ok(path.into());
    }
    let mut found = Vec::new();
    for library in ["/usr/lib", "/usr/lib64", "/usr/libexec"] {
        for folder in std::fs::read_dir(library).into_iter().flatten().flatten() {
            found.push(folder.path());
            found.extend(std::fs::read_dir(folder.path()).into_iter().flatten().flatten().map(|inner| inner.path()));
        }
    }
    let of_webkit = |path: &PathBuf| path.file_name().is_some_and(|name| name.to_string_lossy().starts_with("webkit"));
    found.into_iter().filter(of_webkit).map(|folder| folder.join("MiniBrowser")).find(|path| path.is_file()).context(
        "WebKit's MiniBrowser was not found (Debian package webkit2gtk-driver brings it; or set E2E_MINIBROWSER)",
    )
}

fn free_port() -> Result<u16> {
    Ok(TcpListener::bind(("127.0.0.1", 0))?.local_addr()?.port())
}

async fn wait_for(port: u16, driver: &mut ProcessTree, log: &Path) -> Result<()> {
    let deadline = Instant::now() + patience();
    while TcpStream::connect(("127.0.0.1", port)).is_err() {
        if driver.ended() || Instant::now() > deadline {
            let said = std::fs::read_to_string(log).unwrap_or_default();
            bail!("the driver does not listen; it said: {}", said.trim());
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Ok(())
}
