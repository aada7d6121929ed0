//! The entry point of the command line. It is here so that `cargo run` and `cargo install` find it.

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    paxos_cli::main()
}
