use std::{env, error::Error, fs};

#[test]
fn scenario_a() -> Result<(), Box<dyn Error>> {
    let dump = fs::read("dump.bin")?; // Or call your simulation.
    let oracle = env::var("ORACLE").unwrap_or("http://127.0.0.1:8787".into());
    let mut response = ureq::post(format!("{oracle}/v1/labs/zab/verify?scenario=A&fail=0"))
        .config()
        .http_status_as_error(false)
        .build()
        .content_type("application/octet-stream")
        .send(&dump)?;
    let reply: serde_json::Value = serde_json::from_reader(response.body_mut().as_reader())?;
    // An error response has a `detail` field instead of `answer`.
    let answer = reply["answer"].as_str().or(reply["detail"].as_str());
    assert!(
        reply["verdict"] == "match",
        "{}",
        answer.unwrap_or("no answer")
    );
    Ok(())
}
