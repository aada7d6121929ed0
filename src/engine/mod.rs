pub mod node;
pub mod search;
pub mod sim;
pub mod world;
